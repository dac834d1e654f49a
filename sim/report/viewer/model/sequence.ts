/** The message diagram of the stage, as plain data. Times are steps, and none is in the future. */
import { arrowsIn } from './arrows.ts';
import type { Effects } from './causes.ts';
import { projectionOf, type Projection } from './projection.ts';
import { carriedBy, nodesOf } from './scene.ts';
import type { Run } from './sentences.ts';
import { votedValue, voteIn } from './votes.ts';

/** A time in which a node keeps its status, its epoch, and whether it leads. */
interface Period extends Projection {
  readonly since: number;
  until: number;
}

export interface SequenceArrow {
  /** Indexes of lanes. */
  readonly from: number;
  readonly to: number;
  readonly leaves: number;
  readonly arrives: number;
  /** How much of its way it has come, from 0 to 1. */
  readonly share: number;
  readonly type: string;
  readonly carries: string;
}

export interface Sequence {
  /** The ends of the axis. */
  readonly first: number;
  readonly last: number;
  readonly now: number;
  readonly lanes: readonly { readonly name: string; readonly periods: readonly Period[] }[];
  readonly arrows: readonly SequenceArrow[];
}

/** The axis of a longer run follows the step. */
const MOST_STEPS = 48;

/** It has the messages between `nodes` that arrive at some time. */
export function sequenceAt(
  run: Run,
  effects: Effects,
  nodes: readonly number[],
  step: number,
): Sequence {
  const { store, states } = run;
  const first = Math.max(store.first, step + 1 - MOST_STEPS);
  const now = Math.max(first, step + 0.5);
  const arrows = arrowsIn(store, effects, first, step + 1).flatMap((arrow): SequenceArrow[] => {
    const { fromEvent: leaves, toEvent: arrives, type } = arrow;
    const from = nodes.indexOf(arrow.from);
    const to = nodes.indexOf(arrow.to);
    if (arrives === null || leaves < first || from < 0 || to < 0 || from === to) return [];
    const { payload } = store.event(arrives);
    const vote = voteIn(payload);
    const rows = () => nodesOf(store.panel, store.header.nodes, states.at(leaves)).nodes;
    const carries = vote === null ? carriedBy(payload, '') : votedValue(vote, arrow.from, rows());
    const share = Math.min(1, (now - leaves) / (arrives - leaves));
    return [{ from, to, leaves, arrives, share, type, carries }];
  });
  const lanes = nodes.map((node) => ({
    name: store.header.nodes[node] ?? '',
    periods: periodsOf(run, node, first, now),
  }));
  return { first, last: Math.min(store.count, first + MOST_STEPS), now, lanes, arrows };
}

function periodsOf({ store, states }: Run, node: number, first: number, now: number): Period[] {
  const periods: Period[] = [];
  for (let step = first; step < now; step++) {
    const state = states.at(step)[node];
    if (state === undefined) continue;
    const seen = projectionOf(store.panel, state);
    const last = periods.at(-1);
    if (last?.status === seen.status && last.epoch === seen.epoch && last.leads === seen.leads)
      continue;
    if (last !== undefined) last.until = step;
    periods.push({ ...seen, since: step, until: now });
  }
  return periods;
}
