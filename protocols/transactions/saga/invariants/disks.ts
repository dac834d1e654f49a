/** Helpers with which the invariants of sagas read the logs and ledgers on disks. */
import type { Finding, WorldView } from '../../../../sim/engine/index.ts';
import { diskOf, nodeIdOf } from '../../../../invariants/index.ts';
import type { SagaRecord, SagaState } from '../state.ts';

export function durableOf(world: WorldView, node: number): Partial<SagaState> | null {
  return diskOf(world.nodes[node]);
}

/** `n1.1.1/0` is step 0 of the saga `n1.1.1`. */
export function partsOf(name: string): { readonly saga: string; readonly index: number } {
  const at = name.lastIndexOf('/');
  return { saga: name.slice(0, at), index: Number(name.slice(at + 1)) };
}

/** A saga's record in the log of its orchestrator. */
export function recordOf(world: WorldView, saga: string): SagaRecord | undefined {
  const orchestrator = world.nodeIds.indexOf(saga.slice(0, saga.indexOf('.')));
  return durableOf(world, orchestrator)?.log?.get(saga);
}

/** `problem` is the rest of a sentence that begins with the node's name. */
export function findingAt(world: WorldView, node: number, problem: string): Finding {
  const name = nodeIdOf(world, node);
  const message = `${name}${problem}`;
  return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
}
