/** Checks a protocol's `inert` predicate against all explored states. */
import { eventLabel, type AnyMessage } from '../../../engine/index.ts';
import { eventOf } from './actions.ts';
import type { WorldBounds } from './bounds.ts';
import type { NodeStates, NodeStatesTable } from './node-states.ts';
import type { MessagePart, NodePart } from './parts.ts';

/**
 * Checks that each message declared inert at a node has no effect there, in that state or any later
 * one. Returns a description of the first exception, or null.
 */
export function auditInert(table: NodeStatesTable, inert: WorldBounds['inert']): string | null {
  if (inert === undefined) return null;
  const { places, later } = lives(table);
  const { messages } = table.parts;
  const gone = new Map<NodePart, Set<MessagePart>>();
  for (const part of places.keys()) gone.set(part, inertAt(part, messages, inert));
  spread(gone, later);
  for (const [part, set] of gone) {
    const states = places.get(part) as NodeStates; // `gone` has the keys of `places`.
    for (const message of set) {
      const transition = part.runtime.status === 'up' ? table.deliver(states, message) : null;
      if (transition === null || (transition.states === states && transition.sent.length === 0))
        continue;
      return `${eventLabel(table.world, eventOf(message))} still has an effect`;
    }
  }
  return null;
}

/**
 * For each state of a single node: one cluster state that contains it (`places`), and that node's
 * possible next states (`later`).
 */
function lives(table: NodeStatesTable) {
  const places = new Map<NodePart, NodeStates>();
  const later = new Map<NodePart, Set<NodePart>>();
  for (const states of table.all.slice()) {
    for (const [i, part] of states.nodes.entries()) {
      if (!places.has(part)) places.set(part, states);
      for (const transition of states.transitions.values()) {
        const next = transition.states.nodes[i] as NodePart;
        if (next === part) continue;
        const known = later.get(part);
        if (known === undefined) later.set(part, new Set([next]));
        else known.add(next);
        if (!places.has(next)) places.set(next, transition.states);
      }
    }
  }
  return { places, later };
}

function inertAt(
  { index, runtime }: NodePart,
  messages: readonly MessagePart[],
  inert: NonNullable<WorldBounds['inert']>,
): Set<MessagePart> {
  const { state } = runtime;
  if (state === null) return new Set();
  const own = messages.filter(({ to }) => to === index);
  return new Set(own.filter(({ payload }) => inert(payload as AnyMessage, state)));
}

/** A message that is inert in one state must be inert in all later ones. */
function spread(
  gone: ReadonlyMap<NodePart, Set<MessagePart>>,
  later: ReadonlyMap<NodePart, ReadonlySet<NodePart>>,
): void {
  const todo = [...gone.keys()];
  for (let part = todo.pop(); part !== undefined; part = todo.pop()) {
    const here = gone.get(part) as ReadonlySet<MessagePart>;
    for (const next of later.get(part) ?? []) {
      const there = gone.get(next) as Set<MessagePart>;
      const before = there.size;
      for (const message of here) there.add(message);
      if (there.size > before) todo.push(next);
    }
  }
}
