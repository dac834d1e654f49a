/** The protocol's own node summaries: every change in a short run, and the final state. */
import type { World } from '../engine/index.ts';
import type { StoryLine } from './story-data.ts';

/** A story with more lines than this shows only the final summaries. */
const PAGE = 40;

export class Summaries {
  private readonly latest = new Map<number, string>();
  private readonly changes = new Set<StoryLine>();

  /** Observes a running node. Returns a line if its summary changed and there is room. */
  see({ protocol, nodeIds, nodes, now, eventIndex }: World, node: number): StoryLine | null {
    const state = nodes[node]?.state ?? null;
    const text = state === null ? undefined : protocol.summary?.(state);
    if (text === undefined || text === this.latest.get(node)) return null;
    this.latest.set(node, text);
    if (eventIndex < 0 || this.changes.size > PAGE) return null;
    const change = { at: now, event: eventIndex, text: `${nodeIds[node]}: ${text}`, details: [] };
    this.changes.add(change);
    return change;
  }

  /** Removes the summary changes if the story is too long. */
  onePage(moments: readonly StoryLine[]): readonly StoryLine[] {
    return moments.length <= PAGE ? moments : moments.filter((one) => !this.changes.has(one));
  }

  /** `n1 n2: x=5`: one line for each group of nodes with the same summary. */
  ending({ nodeIds, nodes: all }: World): string[] {
    const groups = new Map<string, number[]>();
    for (const node of nodeIds.keys()) {
      const text = this.latest.get(node);
      if (text !== undefined && all[node]?.state !== null)
        groups.set(text, [...(groups.get(text) ?? []), node]);
    }
    return [...groups].map(
      ([text, nodes]) => `${nodes.map((node) => nodeIds[node]).join(' ')}: ${text}`,
    );
  }
}
