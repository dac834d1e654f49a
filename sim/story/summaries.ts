/** What a protocol says of its nodes: each change of a short run, and how they stand in the end. */
import type { World } from '../engine/index.ts';
import type { Moment } from './tale.ts';

/** A story with more moments than this tells only how the nodes stand in the end. */
const PAGE = 40;

export class Summaries {
  private readonly latest = new Map<number, string>();
  private readonly changes = new Set<Moment>();

  /** Looks at a node that is up; what has changed, if that is to be told. */
  see({ protocol, nodeIds, nodes, now, eventIndex }: World, node: number): Moment | null {
    const state = nodes[node]?.state ?? null;
    const text = state === null ? undefined : protocol.summary?.(state);
    if (text === undefined || text === this.latest.get(node)) return null;
    this.latest.set(node, text);
    if (eventIndex < 0 || this.changes.size > PAGE) return null;
    const change = { at: now, event: eventIndex, text: `${nodeIds[node]}: ${text}`, details: [] };
    this.changes.add(change);
    return change;
  }

  /** The moments; without the changes among them when all together are more than a page. */
  onePage(moments: readonly Moment[]): readonly Moment[] {
    return moments.length <= PAGE ? moments : moments.filter((one) => !this.changes.has(one));
  }

  /** `n1 n2: x=5`, a line for all nodes that stand alike. */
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
