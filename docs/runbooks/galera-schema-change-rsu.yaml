# The same change as a rolling schema upgrade (RSU): one node at a time leaves the replication flow, and the others serve.
# The old and the new schema must be compatible, because the nodes have different ones meanwhile.
name: galera-schema-change-rsu
title: A large table is altered under load, on one node after another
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
            SET SESSION wsrep_OSU_method = RSU;
            ALTER TABLE preloaded ADD digest CHAR(128) AS (SHA2(REPEAT(payload, 40), 512)) STORED
        withinMs: 3m
    target: { machines: all, order: rolling }
expect:
  - nothing-lost
  - nothing-diverged
  - { measure: longest-outage, atMost: 3s }
