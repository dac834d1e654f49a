# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three ZooKeeper servers start again after kills
description: >
  An example of a server that a module describes. It has no clients, and checks only that no server
  crashes or stays down. It needs `apt-get install zookeeper`.
programs:
  zk: { run: ./zookeeper.ts, server: true, count: 3, under_test: true }
faults: [kill]
duration: 5s
