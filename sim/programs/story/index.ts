/** The story of programs. It is loaded with them. */
import type { ProtocolEntry, Scenario } from '../../scenario/index.ts';
import { programsEntry as untoldEntry } from '../cluster/index.ts';
import type { Cluster, LoadModule, NodeSpec } from '../cluster/index.ts';
import { ProgramStory } from './program-story.ts';

/** The story reads the cluster and its workloads, so their entries cannot name it themselves. */
export function withStory(entry: ProtocolEntry): ProtocolEntry {
  const story = (scenario: Scenario): ProgramStory => new ProgramStory(scenario);
  return entry.nodeKind ? { ...entry, nodeKind: { ...entry.nodeKind, story } } : entry;
}

/**
 * Compiles every program, and lets `adjust` change its nodes. Throws a `BundleError` if one is
 * invalid.
 */
export async function programsEntry(
  cluster: Cluster,
  load?: LoadModule,
  adjust?: (spec: NodeSpec) => NodeSpec,
): Promise<ProtocolEntry> {
  return withStory(await untoldEntry(cluster, load, adjust));
}
