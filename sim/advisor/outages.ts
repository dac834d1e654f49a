/** The faults that a problem says it tolerates: f nodes down at once, and a lost region. */
import type { Outages } from '../scenario/index.ts';
import type { Advice } from './advise.ts';
import type { Participants } from './groups.ts';
import { familyOf, type ProtocolName } from './protocols.ts';

/** `stated` is the file's own `failure_tolerance`. A default of the advisor promises nothing. */
export function outagesOf(advice: Advice, stated: number): Outages {
  const { protocol, participants: cluster, configuration } = advice;
  const isCovered = (_: string, region: number): boolean =>
    mostLost(protocol, cluster, region) <= toleratedBy(cluster);
  // Nodes are assigned to regions round-robin, so the first one found is the largest.
  const lost = cluster.regions.find(isCovered);
  const groups: string[] = [];
  if (stated > 0) groups.push(`{nodes:${stated}}`);
  if (lost !== undefined) groups.push(`{region:${lost}}`);
  return {
    groups,
    uncoveredRegions: cluster.regions.filter((name, i) => !isCovered(name, i)),
    timeoutMs: configuration.timeout_ms,
  };
}

/** The advice for fewer than four nodes with a Byzantine one is about a larger cluster. */
function toleratedBy({ nodes, failures, byzantine }: Participants): number {
  return byzantine ? Math.min(failures, Math.floor((nodes - 1) / 3)) : failures;
}

/** Whether consecutive nodes form a group, to each of which f applies. */
function hasGroups(protocol: ProtocolName): boolean {
  return ['directory', 'shards'].includes(familyOf(protocol));
}

/** The most replicas of one key that a region may hold. */
function mostLost(protocol: ProtocolName, cluster: Participants, region: number): number {
  const { nodes, regions, group } = cluster;
  const size = Math.ceil((nodes - region) / regions.length);
  return hasGroups(protocol) ? Math.min(size, Math.ceil(group / regions.length)) : size;
}
