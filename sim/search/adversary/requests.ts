/** Brings requests to nodes: those of the scenario's clients, or else scripted ones. */
import { EventKind } from '../../engine/index.ts';
import type { Position } from './position.ts';

/** All these nodes get the same command, as far as clients and bounds allow. */
export function ask(position: Position, nodes: readonly number[]): void {
  const { origin, left, clients } = position.world;
  if (clients !== null) return askAsClient(position, nodes);
  const model = position.knowledge.dice.anyOf(origin.commands);
  if (model === undefined) return;
  const value = origin.scope.operations - left.requests + 1;
  // A digest depends on the order of the fields, and a schedule has the type first.
  const command = model.type === 'put' ? { ...model, value: model['value'] ?? value } : model;
  for (const node of nodes) if (left.requests > 0) position.request(node, command);
}

/** Answers arrive at once, so that clients can go on. */
export function answerClients({ world }: Position): void {
  for (const event of world.clients?.pending() ?? []) {
    if (event.kind === EventKind.response) world.serve(event);
  }
}

/** One client calls, and retries until its request has reached these nodes. */
function askAsClient(position: Position, nodes: readonly number[]): void {
  const { world, knowledge } = position;
  const client = world.nodes.length + knowledge.dice.below(world.origin.world.clients.length);
  const missing = new Set(nodes);
  answerClients(position);
  for (let left = world.nodes.length; left > 0 && missing.size > 0; left--) {
    const next = world.clients?.pending().find(({ actor }) => actor === client);
    if (next !== undefined) world.serve(next);
    knowledge.steps++;
    for (const event of world.clients?.pending().toReversed() ?? []) {
      const isOwn = event.kind === EventKind.request && event.from === client;
      if (isOwn && missing.delete(event.actor)) position.serve(event);
    }
  }
}
