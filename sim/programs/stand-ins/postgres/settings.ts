/** Which settings of postgresql.conf a test may change, and why it may not change the others. */

/** Matches the names in a list, in which `*` stands for any part of a name. */
function anyOf(names: string): RegExp {
  const patterns = names.replaceAll('.', '\\.').replaceAll('*', '\\w+').split(/\s+/);
  return new RegExp(`^(?:${patterns.join('|')})$`);
}

const ALLOWED = anyOf(`default_transaction_* synchronous_commit commit_delay commit_siblings
  statement_timeout lock_timeout deadlock_timeout transaction_timeout idle_session_timeout
  idle_in_transaction_session_timeout tcp_keepalives_idle wal_level
  max_connections superuser_reserved_connections max_prepared_transactions
  max_locks_per_transaction max_pred_locks_per_* max_replication_slots
  enable_* *_page_cost cpu_*_cost *_collapse_limit effective_cache_size plan_cache_mode
  default_statistics_target work_mem maintenance_work_mem
  timezone search_path default_text_search_config row_security check_function_bodies *.*`);

const REFUSED: readonly (readonly [names: RegExp, why: string])[] = [
  [anyOf('port'), 'use the option port, beside settings'],
  [
    anyOf('listen_addresses unix_socket_* ssl ssl_* tcp_* password_encryption'),
    'Schism accepts the connections and logins for the server; remove it',
  ],
  [
    anyOf('fsync full_page_writes wal_sync_method'),
    'Schism decides what a crash keeps; to lose commits, set synchronous_commit to off',
  ],
  [
    anyOf('synchronous_standby_names primary_* hot_standby hot_standby_* max_wal_senders'),
    'Schism does the replication; use the option replica_of, or start a cluster of real servers',
  ],
  [anyOf('log_* logging_collector'), 'the log is off, and a report has the statements; remove it'],
  [
    anyOf('archive_* *_command *_file *_directory *_libraries dynamic_library_path'),
    'the server may not use the files or commands of your machine; remove it',
  ],
  [
    anyOf(`autovacuum autovacuum_* jit jit_* max_parallel_* max_worker_processes bgwriter_*
      checkpoint_* *_wal_size`),
    'Schism turns off background work and JIT, so that runs repeat; remove it',
  ],
  [
    anyOf('shared_buffers wal_buffers huge_pages'),
    'Schism keeps shared memory small, because each run copies it; remove it',
  ],
];

const UNKNOWN = 'check its spelling; if a session may change it, let your program SET it';

/** The reason and the remedy, or null if the setting is allowed. */
export function whyRefused(setting: string): string | null {
  if (ALLOWED.test(setting)) return null;
  const name = setting.toLowerCase();
  if (ALLOWED.test(name)) return 'write its name in lower case';
  return REFUSED.find(([names]) => names.test(name))?.[1] ?? UNKNOWN;
}
