# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: three NATS servers that sync each write survive power cuts
description: It needs NATS 2.10, because earlier builds cannot sync each write.
programs:
  nats:
    run: nats
    count: 3
    under_test: true
    options:
      sync_interval: always
      jetstream:
        '2.9': 'key: $KEY, max_outstanding_catchup: $CATCHUP'
    vary:
      GOMAXPROCS: [1, 1, 2]
      KEY: ['""', '""', '""', encrypted]
      CATCHUP: [1024, 32MB]
  app:
    run: ./client/main.ts
    env: { NATS: 'nats-1,nats-2,nats-3', LOAD_SECONDS: 16 }
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { crash: [nats], pause: [nats], partition: true }
duration: 24s
# Replicas compare what consumers still want only every 120 to 150 s.
recovery_time: 200s
