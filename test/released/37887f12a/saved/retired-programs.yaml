name: programs with every retired key
programs:
  api: { run: ../api.mjs, env: { API_TOKEN: made-up-token-7d41c0 } }
  app: { run: ../app.mjs, after: [ api ], env: { API_TOKEN: made-up-token-7d41c0 } }
client: ../client.mjs
clients: 1
checks: [ no-exit, recovery, no-hang, graceful-shutdown ]
separate_packages: [ immer ]
duration: 582ms
earlier_faults: true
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
  host_details: true
  minimal_proc: true
  timers_by_time: true
  early_deadlines: true
  still_clocks: true
  uncounted_429: true
  ignored_nulls: true
allowed_faults:
  error-reply:
    - api
usual_run:
  duration: 1s
seed: 737869557
faults:
  - at: 0us
    for: 74ms
    error-reply:
      nodes:
        - api
      count: 1
