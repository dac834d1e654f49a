# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: one NATS server keeps the promises of JetStream
description: No machine loses power, so any build and any sync_interval has to pass.
programs:
  nats:
    run: nats
    under_test: true
    options:
      jetstream:
        '2.9': 'key: $KEY'
        '2.10': 'sync_interval: $SYNC'
    vary:
      GOMAXPROCS: [1, 1, 2]
      KEY: ['""', '""', '""', encrypted]
      SYNC: ['"1s"', '"2m"']
  app:
    run: ./client/main.ts
    env: { NATS: nats, LOAD_SECONDS: 5 }
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { kill: [nats], stop: [nats] }
duration: 8s
recovery_time: 120s
