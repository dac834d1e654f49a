/** After the faults, every change of a range ends, and routers reach the owners. */
import { noStall, type Wait } from '../../../../invariants/index.ts';
import type { Invariant, NodeView, WorldView } from '../../../../sim/engine/index.ts';
import type { RangeOptions } from '../options.ts';
import type { Held, RangeState } from '../state.ts';
import { describeRange } from './nodes.ts';

/** A node or a group, with its ranges. */
export interface RangeOwner {
  readonly name: string;
  readonly held: readonly Omit<Held, 'machine'>[];
}

/** What differs between nodes and groups as owners. */
export interface Owners {
  /** Whether enough nodes are up to serve every range and the directory. */
  readonly isServed: (world: WorldView) => boolean;
  readonly ownersIn: (world: WorldView) => readonly RangeOwner[];
}

/** The part of Raft's options that says how long a group may be without a leader. */
type Elections = { readonly electionTimeoutMaxMs: number };

export function progressOf({ isServed, ownersIn }: Owners): Invariant {
  return noStall<RangeOptions>(
    {
      id: 'partitioning/progress',
      title: 'without faults, every move, split and merge ends, and routers reach the owners',
      source: 'MIT 6.5840, lab 5',
    },
    {
      attemptMs: ({ inner, resendMs }) =>
        Math.max((inner as Elections).electionTimeoutMaxMs, resendMs),
      attempts: 30,
      isServed,
      waits: (world) => [...ownersIn(world).flatMap(changesOf), ...world.nodes.flatMap(requestsOf)],
      judgesIdleCluster: false,
    },
  );
}

export const progress: Invariant = progressOf({
  isServed: ({ nodes }) => nodes.every(({ status }) => status === 'up'),
  ownersIn: ({ nodes }) =>
    nodes.map(({ id, state }) => ({ name: id, held: (state as RangeState).held })),
});

function changesOf({ name, held }: RangeOwner): Wait[] {
  return held
    .filter(({ phase }) => phase !== 'serving')
    .map((range) => ({
      node: name,
      subject: `the end of the change of ${describeRange(range)}`,
      step: range.phase,
    }));
}

function requestsOf({ id, state }: NodeView): Wait[] {
  if (state === null) return [];
  const { routed, routes, options } = state as RangeState;
  return routed.map(({ request: { client, sequence, command }, ticks }) => {
    const key = typeof command['key'] === 'string' ? command['key'] : '';
    const route = routes?.findLast(({ start }) => start <= key);
    return {
      node: id,
      subject: route === undefined ? 'the routes' : `the owner of [${route.start}..`,
      step: `${client}/${sequence}`,
      isLastTry: ticks >= options.patience,
    };
  });
}
