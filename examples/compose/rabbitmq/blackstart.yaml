# Chaos tests for this Compose project. docs/guides/compose.md in the package blackstart explains the settings.
#   blackstart run                           runs every scenario
#   blackstart gate --baseline origin/main   compares the work tree with a revision
topology:
  compose:
    files: [compose.yaml]
    systems:
      mq:
        protocol: amqp
        nodes: [rabbit1, rabbit2, rabbit3]
        tls: { ca: certs/ca.pem }
        user: app
        password: $APP_PASSWORD
        queue: orders

scenarios:
  - name: mq-failover
    title: The primary of mq loses power
    workloads:
      - queue: { on: mq, name: mq, ratePerSecond: 50, clients: 3 }
    schedule:
      - { at: 1s, fault: { power-cycle: { offFor: 60s } }, until: served, target: { role: primary, of: mq } }
    expect:
      - { measure: rto.all, atMost: 20s }   # your limit for downtime
      - nothing-lost
