# Recovery 6 of a mirrored pair: both machines and both disks are gone.
# A backup of the definitions brings back the queue and its policy. Every message that was in the queue is lost.
name: rabbitmq-pair-nothing-left
title: Nothing is left of a mirrored pair, and a new one gets its definitions
topology:
  rabbitmq: { nodes: 2, partitionHandling: ignore }
workloads:
  - queue: { ratePerSecond: 20, deadlineMs: 2s, receiveEvery: 1000 }
schedule:
  # A (rabbitmq-2, the mirror) stops first. B (rabbitmq-1, the leader) goes on, and confirms messages that A does not have.
  - at: 1s
    step: stop-service
    target: { named: [rabbitmq-2] }
  - at: 2s after previous
    step: stop-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    fault: { replace: { offFor: 1s } }
    target: all
  # Start the first node of the peer list first. Another blank node would look for its peers for about a minute.
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: wait
    target: { named: [rabbitmq-1] }
  - at: after previous
    step:
      exec:
        command: |
          cat > /tmp/definitions.json <<'END'
          {
            "policies": [{ "vhost": "/", "name": "mirrored", "pattern": "^messages$", "apply-to": "queues",
                           "priority": 0, "definition": { "ha-mode": "all", "ha-sync-mode": "automatic" } }],
            "queues": [{ "vhost": "/", "name": "messages", "durable": true, "auto_delete": false, "arguments": {} }]
          }
          END
          rabbitmqctl import_definitions /tmp/definitions.json
    target: { named: [rabbitmq-1] }
  - at: after previous
    step: start-service
    target: { named: [rabbitmq-2] }
  - at: after previous
    step: { wait: { until: replica } }
    target: { named: [rabbitmq-2] }
expect:
  - no-phantoms
  - { measure: rto.all, atMost: 90s }
  - { measure: rto.redundancy, atMost: 120s }
waivers:
  - { measure: lost-writes, reason: No disk is left that has the messages. }
