# yaml-language-server: $schema=../../schema/scenario.schema.json
name: with a sync for each message, JetStream keeps what it has confirmed
description: >
  The cure for jetstream.yaml. It needs NATS 2.10, as in Debian 13.
programs:
  nats: { run: nats, options: { sync_interval: always } }
  app: { run: ./clients/publisher.ts, env: { NATS: nats } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: { crash: [nats] }
duration: 10s
