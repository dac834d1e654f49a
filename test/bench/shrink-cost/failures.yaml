# Each is the first failure of a search. Tune the shrinker only on the set `tuning`.
failures:
  - name: raft-minority
    set: tuning
    changes:
      maelstrom:
        { bin: ./raft, args: [commits-on-minority], node_count: 3, time_limit: 6s, rate: 20 }
      invariants: [raft/leader-completeness]
      allowed_faults: [partition]
      duration: 7s
      seed: 1
      faults:
        - { at: 1482ms, for: 2312ms, partition: [[n1], [n0, n2]] }
        - { at: 3888ms, for: 885ms, partition: [[n0], [n1, n2]] }
  - name: jetstream
    set: tuning
    file: scenarios/servers/jetstream.yaml
    machine: { cut_writes: false }
    changes:
      seed: 3
      allowed_faults: { crash: [nats] }
      faults:
        - { at: 1142789us, for: 827ms, crash: [nats] }
  - name: etcd-serializable
    set: tuning
    file: scenarios/servers/etcd-serializable.yaml
    changes:
      seed: 2
      allowed_faults: [partition]
      faults:
        - { at: 714991us, for: 244ms, partition: [[app-2, etcd-1, etcd-3], [etcd-2, app-1]] }
        - { at: 976439us, for: 4ms, partition: [[etcd-1, app-1], [etcd-2, etcd-3, app-2]] }
        - { at: 985895us, for: 768ms, partition: [[app-1, etcd-3], [etcd-1, etcd-2, app-2]] }
        - { at: 1465358us, for: 1599ms, partition: [[etcd-1, etcd-2, app-2], [etcd-3, app-1]] }
        - { at: 3069523us, for: 550ms, partition: [[etcd-1, etcd-2, app-2], [etcd-3, app-1]] }
        - { at: 3658847us, for: 112ms, partition: [[etcd-3, etcd-1, etcd-2, app-2], [app-1]] }
        - { at: 3788985us, for: 2ms, partition: [[app-1, etcd-3], [etcd-1, etcd-2, app-2]] }
        - { at: 3788987us, for: 8ms, partition: [[etcd-1, etcd-2, app-2], [etcd-3, app-1]] }
  - name: watch-resumable
    set: tuning
    file: scenarios/servers/etcd/single.yaml
    commit: 96dae1a0
    machine: { linux: true, spares_servers: true, cut_writes: false }
    changes:
      seed: 105
      allowed_faults: [crash, kill, pause, disk]
      faults:
        - { at: 292ms, for: 74ms, disk: { nodes: [etcd], problem: failing } }
        - { at: 683ms, for: 122ms, pause: [etcd] }
        - { at: 701ms, for: 117ms, pause: [etcd] }
        - { at: 743ms, for: 129ms, pause: [etcd] }
        - { at: 805ms, for: 78ms, pause: [etcd] }
  - name: raft-unchecked
    set: held-out
    changes:
      maelstrom: { bin: ./raft, args: [commits-unchecked], node_count: 3, time_limit: 6s, rate: 20 }
      invariants: [raft/state-machine-safety]
      allowed_faults: [partition]
      duration: 7s
      seed: 1
      faults:
        - { at: 1482ms, for: 2312ms, partition: [[n1], [n0, n2]] }
        - { at: 3888ms, for: 885ms, partition: [[n0], [n1, n2]] }
  - name: etcd-no-fsync
    set: held-out
    file: scenarios/servers/etcd-no-fsync.yaml
    changes:
      seed: 3
      allowed_faults: { crash: [etcd] }
      faults:
        - { at: 675118us, for: 414ms, crash: [etcd] }
        - {
            at: 1089117us,
            for: 8ms,
            failpoint:
              {
                nodes: [etcd],
                before: write,
                file: /data/etcd/member/wal/*.tmp,
                effect: crash,
                within: 2s,
              },
          }
        - { at: 3199118us, for: 1ms, crash: [etcd] }
  - name: sentinel
    set: held-out
    file: scenarios/servers/sentinel.yaml
    changes:
      seed: 6
      allowed_faults: [partition]
      faults:
        - {
            at: 1009us,
            for: 9448ms,
            partition:
              [[sentinel-3, redis-1, redis-2, redis-3, sentinel-1, app-2], [sentinel-2, app-1]],
          }
        - {
            at: 9608.01ms,
            for: 1442ms,
            partition:
              [[app-2], [redis-1, redis-2, redis-3, sentinel-1, sentinel-2, sentinel-3, app-1]],
          }
        - {
            at: 11154011us,
            for: 1612ms,
            partition:
              [[app-1, redis-2, redis-3, sentinel-1, sentinel-2, sentinel-3], [redis-1, app-2]],
          }
        - {
            at: 12771844us,
            for: 1288ms,
            partition:
              [[sentinel-1, redis-1, redis-2, redis-3, sentinel-2, app-2], [sentinel-3, app-1]],
          }
        - {
            at: 14064883us,
            for: 136ms,
            partition:
              [[sentinel-3, redis-1, redis-3, app-1], [redis-2, sentinel-1, sentinel-2, app-2]],
          }
  - name: watch-bookmarkable
    set: held-out
    file: scenarios/servers/etcd/single.yaml
    commit: 96dae1a0
    machine: { linux: true, spares_servers: true, cut_writes: false }
    changes:
      seed: 6
      allowed_faults: [crash, kill, pause, disk]
      faults:
        - { at: 22123us, for: 751ms, pause: [etcd] }
