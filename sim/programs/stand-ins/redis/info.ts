/** INFO: the sections that clients and monitors read. Figures that are not simulated are 0. */
import { version } from './version.ts';
import type { Server } from './server.ts';

type Section = readonly (readonly [name: string, value: string | number])[];

const sections: Readonly<Record<string, (server: Server) => Section>> = {
  Server: (server) => [
    ['redis_version', version],
    ['redis_mode', 'standalone'],
    ['arch_bits', 64],
    ['run_id', server.runId],
    ['tcp_port', server.settings.port],
    ['uptime_in_seconds', Math.max(0, Math.floor((server.now() - server.startedAt) / 1000))],
    ['hz', 10],
  ],
  Clients: ({ clients, blocked }) => [
    ['connected_clients', clients.size],
    ['maxclients', 10_000],
    ['blocked_clients', blocked.size],
  ],
  Memory: () => [
    ['used_memory', 0],
    ['maxmemory', 0],
    ['maxmemory_policy', 'noeviction'],
  ],
  Persistence: ({ settings, dump }) => [
    ['loading', 0],
    ['async_loading', 0],
    ['rdb_bgsave_in_progress', 0],
    ['rdb_last_save_time', Math.floor(dump.savedAt / 1000)],
    ['rdb_last_bgsave_status', dump.failedAt === undefined ? 'ok' : 'err'],
    ['aof_enabled', Number(settings.append_only !== 'no')],
    ['aof_rewrite_in_progress', 0],
    ['aof_last_write_status', 'ok'],
  ],
  Stats: ({ commandCount, expiredCount }) => [
    ['total_commands_processed', commandCount],
    ['expired_keys', expiredCount],
    ['evicted_keys', 0],
  ],
  Replication: (server) => server.replication.information(),
  Cluster: () => [['cluster_enabled', 0]],
  Keyspace: ({ databases }) =>
    databases
      .filter(({ size }) => size > 0)
      .map(({ index, size, expiringCount }) => [
        `db${index}`,
        `keys=${size},expires=${expiringCount},avg_ttl=0`,
      ]),
};

export function formatInfo(server: Server, wanted: readonly string[]): string {
  const names = new Set(wanted.map((name) => name.toLowerCase()));
  const isWanted = (name: string) =>
    ['all', 'default', 'everything'].some((word) => names.has(word)) ||
    names.size === 0 ||
    names.has(name.toLowerCase());
  return Object.entries(sections)
    .filter(([name]) => isWanted(name))
    .map(([name, lines]) =>
      [`# ${name}`, ...lines(server).map(([field, value]) => `${field}:${value}`), ''].join('\r\n'),
    )
    .join('\r\n');
}
