/** Helpers that Raft's invariants use to read the servers' states. */
import type { NodeView, WorldView } from '../../../sim/engine/index.ts';
import { withSender } from '../../common/index.ts';
import type { Entry } from '../messages.ts';
import type { RaftState } from '../state.ts';
import { NONE, type Implementation } from '../../../invariants/index.ts';

/** A server's state; null while it is down. */
export function raftState(world: WorldView, node: number): RaftState | null {
  return (world.nodes[node] as NodeView).state as RaftState | null;
}

/** The term that a server leads; NONE if it does not lead. */
export function ledTerm(state: RaftState | null): number {
  return state !== null && state.role === 'leader' ? state.currentTerm : NONE;
}

/** An array with one element per server. */
export function perNode<T>(world: WorldView, value: T): T[] {
  return world.nodes.map(() => value);
}

/** Adapts the built-in Raft to the five properties of Figure 3. */
export const shipped: Implementation = {
  lowestTerm,
  base: (world, node) => raftState(world, node)?.log.baseIndex ?? null,
  describe: describeEntry,
};

/** The lowest term of any server, up or down. No server can act in an earlier term. */
function lowestTerm(world: WorldView): number {
  let lowest = Infinity;
  for (const { state, durable } of world.nodes) {
    const { currentTerm } = (state ?? durable ?? { currentTerm: 0 }) as { currentTerm: number };
    lowest = Math.min(lowest, currentTerm);
  }
  return lowest;
}

/** `term 2, put key="x" value=1 of c1/3`. */
function describeEntry({ term, request }: Entry): string {
  if (request === null) return `term ${term}, no-op`;
  const { type, ...fields } = request.command;
  const words = Object.keys(fields).map((field) => ` ${field}=${JSON.stringify(fields[field])}`);
  return withSender(`term ${term}, ${type}${words.join('')}`, request);
}
