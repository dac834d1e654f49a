# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: the keys of three Consul servers are linearizable
programs:
  consul:
    run: consul
    count: 3
    start:
      install: micromamba install -c conda-forge consul
      args: [agent, -config-file=/run/consul.hcl, '{{#peers}}-retry-join={{address}}{{/peers}}']
      files:
        # Timeouts and thresholds are low, so that a short run has elections and snapshots.
        /run/consul.hcl: |
          server = true
          # Without this, a search keeps finding the empty file node-id; see bugs.md.
          node_id = "00000000-0000-0000-0000-00000000000{{index}}"
          bootstrap_expect = {{count}}
          data_dir = "/data"
          bind_addr = "{{address}}"
          client_addr = "0.0.0.0"
          disable_update_check = true
          retry_interval = "1s"
          performance { raft_multiplier = 1 }
          raft_snapshot_threshold = 16
          raft_snapshot_interval = "2s"
          raft_trailing_logs = 8
      ready:
        - { port: 8500, send: "GET /v1/status/leader HTTP/1.0\r\n\r\n", expect: ':8300' }
      hides_peers: true
      log_lines: 'entering \w+ state|[Ii]nstalled remote snapshot|restored from snapshot|==> Error.*'
workload: { kind: register, adapter: ./adapter.ts }
faults: [partition, kill, crash, pause]
duration: 10s
recovery_time: 60s
