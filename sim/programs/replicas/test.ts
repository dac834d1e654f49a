/** All that stays the same in the runs of one test of replicas. */
import { databaseOf, hostNames, NEWCOMER, REPLICA } from '../../scenario/index.ts';
import type { AdapterWorkload, ProgramsConfig } from '../../scenario/index.ts';
import type { AdapterSource } from '../cluster/index.ts';
import type { ReplicaSettings } from '../node/index.ts';

export interface Test {
  readonly config: AdapterWorkload;
  readonly source: AdapterSource;
  /** The host names of the replicas that edit, and those of the server, if there is one. */
  readonly replicas: readonly string[];
  readonly servers: readonly string[];
}

export function testOf(
  config: AdapterWorkload,
  programs: ProgramsConfig,
  source: AdapterSource,
): Test {
  const hostsOf = (name: string | undefined): string[] =>
    name === undefined ? [] : hostNames({ [name]: programs[name] ?? {} });
  const servers = hostsOf(databaseOf(programs, config));
  return { config, source, replicas: hostsOf(REPLICA), servers };
}

/** Replicas get the server's hosts in turn. Without a server, each gets the replica before it. */
export function settingsOf({ config, replicas, servers }: Test, id: string): ReplicaSettings {
  const index = replicas.includes(id) ? replicas.indexOf(id) : replicas.length;
  const host = servers.length > 0 ? servers[index % servers.length] : replicas.at(index - 1);
  return {
    host: host as string,
    hosts: servers.length > 0 ? servers : [...replicas, NEWCOMER],
    needed: config.remove === false ? ['add', 'read'] : ['add', 'remove', 'read'],
    closeTimeoutMs: config.timeout / 1000,
  };
}
