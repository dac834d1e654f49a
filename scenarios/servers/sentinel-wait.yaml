# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a write that every replica has confirmed survives a failover by Redis Sentinel
description: The app counts a write only if WAIT reports it on both replicas.
programs:
  redis: { run: redis, count: 3, options: { engine: server } }
  sentinel:
    run: sentinel
    count: 3
    options: { engine: server, name: main, primary: 'redis-1:6379' }
  app: { run: ./clients/counter.ts, count: 2, env: { WAIT: 2 } }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: [partition]
machine: mild
duration: 15s
