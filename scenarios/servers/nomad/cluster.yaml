# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: the variables of three Nomad servers keep each confirmed write
programs:
  nomad:
    run: nomad
    count: 3
    start:
      install: micromamba install -c conda-forge nomad
      args: [agent, -config=/run/nomad.hcl]
      files:
        # Without this, a kill in the first start can leave the file empty, and Nomad never starts.
        /data/server/node-id: 00000000-0000-0000-0000-00000000000{{index}}
        /run/nomad.hcl: |
          data_dir = "/data"
          bind_addr = "{{address}}"
          disable_update_check = true
          consul {
            auto_advertise = false
            server_auto_join = false
          }
          server {
            enabled = true
            bootstrap_expect = {{count}}
            server_join {
              retry_join = [{{#peers ","}}"{{address}}"{{/peers}}]
              retry_interval = "1s"
            }
          }
      ready:
        # Variables are encrypted, so a server needs the leader's key.
        - { port: 4646, send: "GET /.well-known/jwks.json HTTP/1.0\r\n\r\n", expect: '"kid"' }
      hides_peers: true
      log_lines: 'entering \w+ state|==> Error.*'
workload: { kind: set, adapter: ./adapter.ts }
faults: [kill]
duration: 6s
recovery_time: 60s
# In an executable of this size, interruptions make each start several times slower.
machine: { interruptions: false }
