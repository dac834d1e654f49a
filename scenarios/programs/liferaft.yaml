# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three servers elect a leader with the liferaft package
description: A search finds a restart after which two servers lead the same term.
programs:
  raft: { run: ./liferaft/server.ts, count: 3, env: { SERVERS: 'raft-1,raft-2,raft-3' } }
always: ./liferaft/rules.ts
duration: 2s
seed: 1
