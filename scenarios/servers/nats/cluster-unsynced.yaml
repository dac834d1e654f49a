# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: streams with three replicas survive the power cuts of one machine
description: >
  The servers sync as by default. NATS does not promise to survive this, so a violation may only
  show the risk of that setting. cluster-power.yaml has the remedy.
programs:
  nats: { run: nats, count: 3, under_test: true }
  app:
    run: ./client/main.ts
    env:
      NATS: nats-1,nats-2,nats-3
      LOAD_SECONDS: 16
      WITHOUT: 'fewer-replicas,scale,remove-peer'
always: ./rules.ts
eventually: ./rules.ts
sometimes: ./rules.ts
faults: { crash: [nats-1], pause: [nats], partition: true }
duration: 24s
recovery_time: 200s
