# yaml-language-server: $schema=../../schema/scenario.schema.json
name: JetStream loses confirmed messages in a power cut
description: >
  JetStream confirms a message before it syncs it. After a power cut, a new message gets the
  sequence number of a lost one. It needs `apt-get install nats-server`.
programs:
  nats: { run: nats, count: 3 }
  app: { run: ./clients/publisher.ts, after: [nats], env: { NATS: 'nats-1,nats-2,nats-3' } }
always: ./clients/rules.ts
faults: { crash: [nats] }
duration: 20s
