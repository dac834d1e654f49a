# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: registers on three PySyncObj servers are linearizable
description: >
  It needs `apt-get install python3-pysyncobj`. There are no power cuts, because the library does
  not sync its journal before it confirms a write.
programs:
  db:
    run: /usr/bin/python3
    count: 3
    start:
      args: [server.py, /data, '{{host}}', '{{#peers}}{{host}}{{/peers}}']
      # Without this, a search keeps finding the empty journal; see bugs.md.
      env: { REMOVE_EMPTY_JOURNAL: 'yes' }
      ready: [{ port: 21380 }]
      hides_peers: true
workload: { kind: register, adapter: ./adapter.ts }
faults: [partition, kill, pause]
duration: 10s
recovery_time: 60s
