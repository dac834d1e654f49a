# yaml-language-server: $schema=../../../schema/scenario.schema.json
# The programs are those of cluster.yaml, except that a replica may take over however far it lags.
name: A failover of Patroni loses confirmed writes
programs:
  etcd: { run: etcd }
  db:
    run: patroni
    count: 3
    after: [etcd]
    start:
      install: apt-get install patroni python3-etcd postgresql-15
      args: [/run/patroni.yaml]
      init:
        - - sh
          - -c
          - |
            set -e
            {{#first}}/usr/lib/postgresql/15/bin/initdb /data/pg -U postgres --no-sync --wal-segsize=1{{/first}}
      files:
        # Timeouts are low, so that a short run has a failover.
        /run/patroni.yaml: |
          scope: db
          name: {{host}}
          restapi: { listen: '0.0.0.0:8008', connect_address: '{{address}}:8008' }
          etcd3: { host: 'etcd:2379' }
          {{#first}}
          bootstrap:
            dcs:
              ttl: 3
              loop_wait: 1
              retry_timeout: 1
              maximum_lag_on_failover: 1073741824
              synchronous_mode: false
              synchronous_mode_strict: false
          {{/first}}
          postgresql:
            listen: 0.0.0.0:5432
            connect_address: {{address}}:5432
            bin_dir: /usr/lib/postgresql/15/bin
            data_dir: /data/pg
            use_pg_rewind: true
            authentication: { superuser: { username: postgres }, replication: { username: postgres } }
            pg_hba: ['host all,replication all all trust']
            basebackup: [{ checkpoint: fast }, no-sync, no-manifest]
            parameters: { unix_socket_directories: /tmp, shared_buffers: 2MB, recovery_init_sync_method: syncfs }
      ready:
        - { port: 8008, send: "GET /readiness HTTP/1.0\r\n\r\n", expect: '200 OK' }
      hides_peers: true
      log_lines: 'promoted self.*|[Dd]emoted self.*|running pg_rewind.*|selected new timeline.*'
workload: { kind: set, adapter: ./adapter.ts, program: db, rate: 10 }
faults:
  # db-1 is the primary, because only it starts with data. For 2 s it confirms writes on its own.
  - { at: 1s, kill: [db-2, db-3], for: 3s }
  # It dies before the replicas return, and stays away for four times the life of its lock.
  - { at: 3s, kill: db-1, for: 12s }
duration: 16s
recovery_time: 60s
machine: mild
