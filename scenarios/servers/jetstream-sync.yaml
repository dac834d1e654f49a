# yaml-language-server: $schema=../../schema/scenario.schema.json
name: JetStream keeps confirmed messages if it syncs each one
description: The setting needs NATS 2.10 or later.
programs:
  nats: { run: nats, count: 3, options: { sync_interval: always } }
  app: { run: ./clients/publisher.ts, after: [nats], env: { NATS: 'nats-1,nats-2,nats-3' } }
always: ./clients/rules.ts
faults: { crash: [nats] }
duration: 20s
