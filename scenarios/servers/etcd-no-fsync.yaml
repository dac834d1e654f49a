# yaml-language-server: $schema=../../schema/scenario.schema.json
name: etcd without fsync loses confirmed writes in a power cut
description: The server confirms a write that is only in the page cache. etcd.yaml syncs.
programs:
  etcd: { run: etcd, args: [--unsafe-no-fsync] }
  app: { run: ./clients/register.ts, env: { MEMBERS: etcd } }
setup: ./clients/first-start.ts
faults: { crash: [etcd] }
machine: mild
duration: 8s
