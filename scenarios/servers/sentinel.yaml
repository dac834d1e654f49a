# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a failover by Redis Sentinel loses confirmed writes
description: >
  A primary that is cut off keeps confirming writes, while Sentinel promotes a replica that lacks
  them. It needs `apt-get install redis-server`.
programs:
  redis: { run: redis, count: 3, options: { engine: server } }
  sentinel:
    run: sentinel
    count: 3
    options: { engine: server, name: main, primary: 'redis-1:6379' }
  app: { run: ./clients/counter.ts, count: 2 }
always: ./clients/rules.ts
sometimes: ./clients/rules.ts
faults: [partition]
machine: mild
duration: 15s
