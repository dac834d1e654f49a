/** The operations of a history's violation, and the workload that made them. */
import type { FaultAction, ShownOperation, World } from '../../engine/index.ts';
import type { Fault } from '../../faults/index.ts';
import type { WorkloadDriver } from '../maelstrom/index.ts';

/** More would leave no room for their causes. */
const MOST_FOLLOWED = 6;

/** Null unless an adapter makes the requests. */
export function adapterDriverOf({ driver }: World): WorkloadDriver | null {
  return driver !== undefined && 'operations' in driver ? (driver as WorkloadDriver) : null;
}

/** The operations in conflict, and those among the facts. Of many, the first and the last ones. */
export function conflictOf({ violation }: World): ShownOperation[] {
  const { facts = [], operations = [] } = violation ?? {};
  const events = new Set(facts.map(({ event }) => event));
  const all = operations.filter(
    (one) => one.isInConflict || events.has(one.completeEvent ?? one.invokeEvent),
  );
  return all.filter((_, i) => i === 0 || i > all.length - MOST_FOLLOWED);
}

/** An operation's text without its result. */
export const requestOf = ({ text }: ShownOperation): string => text.replace(/(?::| →) .*/s, '');

/** The clients of a workload relay nothing, so a bridge of only them is told as a partition. */
export function withoutClientBridge(world: World, done: FaultAction): FaultAction {
  const fault = done as Fault;
  if (fault.kind !== 'bridge') return done;
  const clients = adapterDriverOf(world)?.test.clients ?? [];
  return fault.bridge.every((node) => clients.includes(node))
    ? { ...done, kind: 'partition' }
    : done;
}
