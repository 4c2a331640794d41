# The VRRP master is partitioned from the other two machines, while clients reach all three. A backup that receives no
# advertisements takes over (RFC 5798, 6.4.2), so two machines own the virtual IP until the partition ends.
#
# Fix (fixed/edge): a second vrrp_script fails within 2.5 s on a machine that reaches no peer, and advert_int 2 makes
# the backups wait for at least 4.8 s. The cost is that losing the master takes 5 to 7 s instead of 2 to 4 s, and that
# the last of three machines does not serve. The check uses TCP, so it does not help if a filter drops only VRRP.
name: vip-split-brain
title: The VRRP master is partitioned from the other machines for 15 s
topology: { edge: { overlays: [fixed/edge] } }
workloads:
  - requests
schedule:
  - at: 1s
    jitterMs: 0
    fault: { partition: { shape: custom, cuts: edge-1 <> edge-2; edge-1 <> edge-3, lasts: 15s } }
    target: { named: [ edge-1, edge-2, edge-3 ] }
expect:
  - no-misrouted
  - two-primaries.never
  - { measure: rto.all, atMost: 10s }
