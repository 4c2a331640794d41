# The wrong way, expected to fail: the operator bootstraps a node that is behind.
# The others refuse to join with more data, so the operator deletes their state, and their writes are overwritten.
name: galera-bootstrap-wrong-node
title: After a full outage, a Galera node that is behind is bootstrapped
topology:
  galera: {}
workloads:
  - set: { ratePerSecond: 50 }
schedule:
  # galera-3 dies first. The others go on, and commit writes that it does not have.
  - at: 1s
    fault: { power-cycle: { offFor: 1s, services: stopped } }
    target: { named: [galera-3] }
  - at: 10s after previous
    fault: { power-cycle: { offFor: 1s, services: stopped } }
    target: { named: [galera-2] }
  # galera-1 dies last, so it has everything that the cluster acknowledged.
  - at: after previous
    fault: { power-cycle: { offFor: 1s, services: stopped } }
    target: { named: [galera-1] }
  # The highest number after the colon marks the most advanced node. The report has the output.
  - at: after previous
    step:
      exec:
        command: mariadbd --user=mysql --wsrep-recover --wsrep-cluster-address=gcomm:// 2>&1 | grep 'Recovered position'
        offline: true
    target: all
  - at: after previous
    step:
      exec:
        command: [sed, -i, 's/safe_to_bootstrap: 0/safe_to_bootstrap: 1/', /var/lib/mysql/grastate.dat]
        offline: true
    target: { named: [galera-3] }
  - at: after previous
    step: { start-service: { arguments: [--wsrep-new-cluster] } }
    target: { named: [galera-3] }
  - at: after previous
    step: { wait: { until: primary } }
    target: { named: [galera-3] }
  - at: after previous
    step: { exec: { command: [rm, /var/lib/mysql/grastate.dat], offline: true } }
    target: { named: [galera-1, galera-2] }
  - at: after previous
    step: start-service
    target: { named: [galera-2] }
  - at: after previous
    step: { wait: { until: primary } }
    target: { named: [galera-2] }
  - at: after previous
    step: start-service
    target: { named: [galera-1] }
  - at: after previous
    step: { wait: { until: primary } }
    target: { named: [galera-1] }
expect:
  - nothing-lost
  - nothing-diverged
