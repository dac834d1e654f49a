# yaml-language-server: $schema=../../schema/scenario.schema.json
name: etcd without fsync loses confirmed writes in a power cut
description: The servers confirm a write that is only in the page cache. etcd.yaml syncs.
programs:
  etcd: { run: etcd, count: 3, args: [--unsafe-no-fsync] }
  app: { run: ./clients/register.ts, count: 2 }
faults: { crash: [etcd] }
duration: 8s
