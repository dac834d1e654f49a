/** Which nodes of a scenario are clients, and which run the same service. */
import type { Topology } from '../../faults/index.ts';
import { isSpared, nodesOf } from '../fault-model.ts';
import { peersOf } from '../peers.ts';
import { hostNames, isFilePath } from '../schema/programs.ts';
import type { Scenario } from '../schema/scenario.ts';

export function topologyOf({ programs, cluster_config: { nodes } }: Scenario): Topology {
  if (programs === undefined) return { clients: [], groups: [nodesOf({ nodes })] };
  const hosts = Object.entries(programs).flatMap(([name, program]) =>
    hostNames({ [name]: program }).map((id) => ({ id, program })),
  );
  const servers = hosts.filter(({ program }) => !isSpared(program));
  const groups: string[][] = [];
  for (const { id } of servers) {
    const group = peersOf(id, programs, true);
    if (group.length > 1 && !groups.some((known) => known.includes(id))) groups.push(group);
  }
  // In front of a single service, a partition has to cut clients off to test their retries.
  const ownServers = servers.filter(({ program }) => isFilePath(program.run));
  const hasChoice = groups.length > 0 || ownServers.length > 1;
  const clients = hasChoice ? hosts.filter(({ program }) => isSpared(program)) : [];
  return { clients: clients.map(({ id }) => id), groups };
}
