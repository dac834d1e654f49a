# yaml-language-server: $schema=../../schema/scenario.schema.json
name: HashiCorp's Raft with snapshots, membership changes and leadership transfer
description: >
  At each start, a member draws its settings and a subset of the library's operations. It needs
  Go 1.24 and `apt-get install golang-github-hashicorp-raft-dev`. Build it in the folder
  hashicorp-raft, with `CGO_ENABLED=0 GO111MODULE=off GOPATH=/usr/share/gocode go build -o raft`.
programs:
  raft:
    run: ./hashicorp-raft/raft
    count: 4
    args: [raft-1, raft-2, raft-3, raft-4]
    env: { GOMAXPROCS: 1 }
always: ./hashicorp-raft/rules.ts
eventually: ./hashicorp-raft/rules.ts
sometimes: ./hashicorp-raft/rules.ts
faults: [partition, pause, crash, kill, break, stall, disk]
machine: linux
duration: 8s
recovery_time: 60s
