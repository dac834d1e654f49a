# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: one NATS server that syncs each write survives power cuts
description: It needs NATS 2.10, because earlier builds cannot sync each write.
programs:
  nats:
    run: nats
    under_test: true
    options:
      sync_interval: always
      jetstream:
        '2.9': 'key: $KEY'
    vary:
      GOMAXPROCS: [1, 1, 2]
      KEY: ['""', '""', '""', encrypted]
  app:
    run: ./client/main.ts
    env: { NATS: nats, LOAD_SECONDS: 5 }
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { crash: [nats], kill: [nats] }
duration: 8s
recovery_time: 120s
