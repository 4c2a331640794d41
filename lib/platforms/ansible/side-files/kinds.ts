// The files that lie beside playbooks and roles, and are meant for people or for other tools.

export interface SideKind {
  readonly about: string;
  /** Patterns that `init` always proposes, because a later change is likely to add such a file. */
  readonly common: readonly string[];
  /** Those that it proposes if the project has such a file. */
  readonly rare: readonly string[];
}

const words = (text: string): readonly string[] => text.split(/\s+/);

export const SIDE_KINDS: readonly SideKind[] = [
  {
    about: 'documentation',
    common: words('*.md LICENSE*'),
    rare: words(`*.rst *.adoc README README.txt CHANGELOG COPYING NOTICE AUTHORS CONTRIBUTORS CODEOWNERS
      docs/ doc/ changelogs/ releasenotes/ mkdocs.yml .readthedocs.y*ml`),
  },
  {
    about: 'CI, linters and other tools',
    common: words('.github/ .gitignore .*lint*'),
    rare: words(`.gitattributes .gitreview .gitlab-ci.yml .gitlab/ .travis.yml .circleci/ .drone.yml .zuul.yaml
      zuul.d/ Jenkinsfile .pre-commit-config.yaml .editorconfig .flake8 .prettier* .devcontainer/
      renovate.json* tox.ini Makefile pyproject.toml poetry.lock uv.lock Pipfile* *requirements*.txt *requirements*.in`),
  },
  {
    about: 'tests',
    common: [],
    rare: words(`molecule/ tests/ test/ Vagrantfile .kitchen.yml`),
  },
];

export const SIDE_PATTERNS: readonly string[] = SIDE_KINDS.flatMap(({ common, rare }) => [
  ...common,
  ...rare,
]);

/** Those that configure no server, even if a program copies them to one. */
export const INERT_PATTERNS: readonly string[] = words(
  `*.md *.rst *.adoc *.png *.jpg *.svg README* LICENSE* CHANGELOG COPYING NOTICE AUTHORS CONTRIBUTORS CODEOWNERS
  changelogs/ releasenotes/ mkdocs.yml .readthedocs.y*ml .github/ .gitignore .gitattributes .gitreview .gitlab-ci.yml
  .gitlab/ .travis.yml .circleci/ .drone.yml .zuul.yaml zuul.d/ Jenkinsfile .*lint* .pre-commit-config.yaml
  .editorconfig .flake8 .prettier* .devcontainer/ renovate.json* molecule/ Vagrantfile .kitchen.yml`,
);

export const ROLE_META = /(^|\/)meta\/main\.ya?ml$/;

/** The key of that file which only Ansible Galaxy reads. */
export const GALAXY_INFO = 'galaxy_info';
