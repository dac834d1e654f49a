# yaml-language-server: $schema=../../schema/scenario.schema.json
name: JetStream loses confirmed messages in a power cut
description: >
  JetStream confirms a message before it syncs it. After a power cut, a new message gets the
  sequence number of a lost one. It needs `apt-get install nats-server`.
programs:
  nats: { run: nats }
  app: { run: ./clients/publisher.ts, env: { NATS: nats } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: { crash: [nats] }
duration: 10s
