# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: the znodes of three ZooKeeper servers are linearizable
description: It needs `apt-get install zookeeper python3-kazoo`.
programs:
  zk: { run: ../zookeeper.ts, server: true, count: 3 }
workload: { kind: register, adapter: ./adapter.py }
faults: [partition, kill, crash, pause]
duration: 10s
recovery_time: 60s
