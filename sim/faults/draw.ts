/** Generates random fault timelines within a fault model. */
import { inClusterForm, type Topology } from './cluster-forms.ts';
import { withinLimits, type DrawLimits } from './limits.ts';
import { endsProcess, entriesOf, isOnLinks } from './model.ts';
import type { FaultDraft, FaultModel, FaultName } from './model.ts';
import type { TimedFault } from './kinds/row.ts';

/** A random integer in [0, bound). */
export type Draw = (bound: number) => number;

const MOST_FAULTS = 5;

/** Faults end within this fraction of a run. The rest leaves time for recovery. */
export const FAULTY_SHARE = 0.6;

export function pick<T>(draw: Draw, list: readonly T[]): T {
  return list[draw(list.length)] as T;
}

/** A run gets only some of the kinds (swarm testing), so that they do not hide each other. */
export function drawKinds<Name>(kinds: readonly Name[], draw: Draw): readonly Name[] {
  const some = kinds.filter(() => draw(2) === 0);
  return some.length === 0 ? kinds : some;
}

/** `count` faults, in whole milliseconds, that end within `withinMs`. Some come in bursts. */
export function drawDrafts(
  kinds: readonly FaultName[],
  count: number,
  withinMs: number,
  draw: Draw,
): FaultDraft[] {
  const some = drawKinds(kinds, draw);
  let atMs = 0;
  return Array.from({ length: kinds.length === 0 ? 0 : count }, () => {
    const kind = pick(draw, some);
    atMs = Math.min(pick(draw, [atMs + draw(300), draw(withinMs)]), withinMs - 1);
    const restMs = withinMs - atMs;
    const isLong = draw(4) < (endsProcess(kind) ? 1 : 3);
    const forMs = isLong
      ? restMs - draw(Math.ceil(restMs / 2))
      : 1 + draw(Math.min(restMs, pick(draw, [10, 100, 1000])));
    return { kind, who: draw(0x10_0000), atUs: atMs * 1000, forUs: forMs * 1000 };
  });
}

/** One to five faults at random times. Each hits one node, or all that run one program. */
export function drawTimeline(
  model: FaultModel,
  nodes: readonly string[],
  withinUs: number,
  draw: Draw,
  topology?: Topology,
  limits?: DrawLimits,
): TimedFault[] {
  const kinds = Object.keys(model) as FaultName[];
  const drafts = drawDrafts(kinds, 1 + draw(MOST_FAULTS), Math.ceil(withinUs / 1000), draw);
  const entries = drafts.flatMap((draft) => {
    const targets = model[draft.kind] ?? [];
    const node = targets[draft.who % targets.length] as string;
    const hit = hitsOneNode(draft.kind) || draw(2) === 0 ? [node] : replicasOf(node, targets);
    return entriesAt(draft, hit, targets, nodes, topology);
  });
  return withinLimits(
    entries.toSorted((a, b) => a.atUs - b.atUs),
    limits,
  );
}

/** If all replicas were paused or partitioned together, none would get ahead of another. */
export function hitsOneNode(kind: FaultName): boolean {
  return isOnLinks(kind) || kind === 'pause';
}

/** The same fault at each of the nodes that are `hit`. With a topology, that of one may spread. */
export function entriesAt(
  draft: FaultDraft,
  hit: readonly string[],
  targets: readonly string[],
  nodes: readonly string[],
  topology?: Topology,
): TimedFault[] {
  const first = draft.who - (draft.who % targets.length);
  const entries = hit.flatMap((node) =>
    entriesOf({ ...draft, who: first + targets.indexOf(node) }, targets, nodes),
  );
  if (topology === undefined || hit.length !== 1) return entries;
  const victim = { node: hit[0] as string, targets, nodes };
  return entries.flatMap((entry) => inClusterForm(entry, draft, victim, topology));
}

/** Those of `nodes` that run the same program as `node`: worker-1 and worker-2. */
export function replicasOf(node: string, nodes: readonly string[]): string[] {
  return nodes.filter((other) => programOf(other) === programOf(node));
}

export function programOf(host: string): string {
  return host.replace(/-\d+$/, '');
}
