# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a replica that missed two writes stays behind forever, because they are never read
description: >
  n3 is partitioned while x and y are written. A majority has them, so the writes succeed, but n3
  learns of a key only when a client reads it. If n1 or n2 lost its disk now, only one copy would
  remain. missed-writes-read-repair shows what a read repairs, and missed-writes-anti-entropy shows
  repair without reads.
protocol: quorum-register
cluster_config: { nodes: 3, failure_tolerance: 1 }
network_assumptions: { latency_ms: 5 }
disk: { sync_ms: 0 }
options: { resends: 0, settle_ms: 500 }
duration: 2s
seed: 1
invariants: [quorum-register/liveness]
schedule:
  - isolate n3
  - request n1 put x 1
  - request n1 put y 2
  - run 100ms
  - heal all
after_schedule: continue
expect: { quorum-register/liveness: violates }
