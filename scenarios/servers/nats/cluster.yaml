# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: three NATS servers keep the promises of JetStream
description: No machine loses power, so any build and any sync_interval has to pass.
programs:
  nats:
    run: nats
    count: 3
    under_test: true
    options:
      jetstream:
        '2.9': 'key: $KEY, max_outstanding_catchup: $CATCHUP'
        '2.10': 'sync_interval: $SYNC'
    vary:
      GOMAXPROCS: [1, 1, 2]
      KEY: ['""', '""', '""', encrypted]
      CATCHUP: [1024, 32MB]
      SYNC: ['"1s"', '"2m"']
  app:
    run: ./client/main.ts
    env: { NATS: 'nats-1,nats-2,nats-3', LOAD_SECONDS: 16 }
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { kill: [nats], stop: [nats], pause: [nats], partition: true, break: [nats] }
duration: 24s
# Replicas compare what consumers still want only every 120 to 150 s.
recovery_time: 200s
