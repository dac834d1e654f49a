# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a stream with three replicas survives power cuts of one server
description: The other two servers still have the messages that the first has not synced.
programs:
  nats: { run: nats, count: 3 }
  app: { run: ./clients/publisher.ts, env: { NATS: 'nats-1,nats-2,nats-3' } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: { crash: [nats-1] }
duration: 20s
