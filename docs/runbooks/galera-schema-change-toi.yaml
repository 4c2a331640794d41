# A schema change in total order isolation (TOI, the default), expected to fail.
# Every node runs it at the same point, and no node commits any write meanwhile, not even to another table.
name: galera-schema-change-toi
title: A large table is altered under load, in total order isolation
topology:
  galera: { preloadMiB: 60 }
workloads:
  - set: { ratePerSecond: 50 }
schedule:
  - at: 1s
    step:
      exec:
        command:
          - mariadb
          - blackstart
          - -e
          - >-
            ALTER TABLE preloaded ADD digest CHAR(128) AS (SHA2(REPEAT(payload, 40), 512)) STORED
        withinMs: 3m
    target: { named: [galera-1] }
expect:
  - nothing-lost
  - nothing-diverged
  - { measure: longest-outage, atMost: 3s }
