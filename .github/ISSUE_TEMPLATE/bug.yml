name: Bug report
description: An unexpected error, a wrong verdict, or a false statement in the manual
body:
  - type: markdown
    attributes:
      value: >-
        Check everything for secrets before you submit it: Blackstart cannot recognise them all.
        For a vulnerability, follow SECURITY.md instead of this form.
  - type: textarea
    id: problem
    attributes:
      label: What happened
      description: Give the command, its output, and what you expected.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `blackstart --version`.
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: Host
      description: The output of `blackstart doctor`.
      render: text
    validations:
      required: true
  - type: textarea
    id: bundle
    attributes:
      label: Bundle or stack
      description: >-
        Attach the archive that `blackstart bundle <run>` writes, such as `blackstart bundle reports/latest`.
        If Blackstart printed a stack instead, paste that.
