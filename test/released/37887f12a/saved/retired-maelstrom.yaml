name: a Maelstrom node with a retired key
maelstrom:
  {
    bin: ../echo.cjs,
    workload: echo,
    node_count: 1,
    time_limit: 2s,
    operations: [ { at: 46016us, client: c1, body: { type: echo, echo: Please echo 11 } } ]
  }
machine:
  split_writes: false
  joined_writes: false
  late_chunks: false
  cut_writes: false
  retransmit_backoff: false
  proxied_ports: false
  new_pids: false
  new_ports: false
  async_delays: false
  slow_storage: false
  strict_sync: false
  partial_write_back: false
  blocking_syncs: false
  folder_order: false
  boot_clocks: false
  short_writes: false
  interrupted_waits: false
  interruptions: false
  inexact_maelstrom: true
usual_run:
  duration: 3s
duration: 547ms
seed: 1979041463
