# yaml-language-server: $schema=../../schema/scenario.schema.json
name: three etcd servers are linearizable under partitions, pauses and power cuts
description: >
  The installed etcd runs unmodified. Clients write and read one key through any member, with the
  etcd3 package. It needs `apt-get install etcd-server`.
programs:
  etcd: { run: etcd, count: 3 }
  app: { run: ./clients/register.ts, count: 2 }
faults: { partition: true, pause: [etcd], crash: [etcd] }
duration: 8s
