/** The story of programs. It is loaded with them. */
import type { ProtocolEntry, Scenario } from '../../scenario/index.ts';
import { ProgramStory } from './program-story.ts';

/** The story reads the cluster and its workloads, so their entries cannot name it themselves. */
export function withStory(entry: ProtocolEntry): ProtocolEntry {
  const story = (scenario: Scenario): ProgramStory => new ProgramStory(scenario);
  return entry.nodeKind ? { ...entry, nodeKind: { ...entry.nodeKind, story } } : entry;
}
