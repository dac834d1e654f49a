/**
 * Tests a suspicion with real requests: a write at the successor, and then a read at the replaced
 * leader. Both count in the clients' history, so its ordinary check gives the verdict.
 */
import { byAge, EventKind, leftOf, overdueBefore, takeSteps } from '../../engine/index.ts';
import type { Command, PendingEvent, Violation, World } from '../../engine/index.ts';
import { activePartitions, type RequestFault } from '../../faults/index.ts';
import { Rng } from '../rng.ts';
import type { Rivals } from './suspicion.ts';

export const LINEARIZABLE = 'history/linearizable';

const WRITES: ReadonlySet<string> = new Set(['put', 'append', 'add']);
/** The operations that are drawn from the workload to find a write and a read. */
const SAMPLE = 32;
/** The most events for each node until a request is confirmed. */
const EVENTS_EACH = 12;

/** Continues the world. Returns its violation if that is the stale read. */
export function readAtReplacedLeader(world: World, rivals: Rivals): Violation | null {
  const { replaced, successor } = rivals;
  const write = writeOfWorkload(world);
  if (write === null || leftOf(world, 'requests') < 2) return null;
  const isRunning = (node: number): boolean => world.nodes[node]?.status === 'up';
  if (world.violation !== null || !isRunning(replaced) || !isRunning(successor)) return null;
  if (activePartitions(world).length > 0) {
    world.perform(world.scheduleFault(world.now, { kind: 'heal', what: 'partitions' }));
  }
  if (!isConfirmed(world, successor, write, replaced)) return null;
  const read = { type: 'get', key: write['key'] as string };
  if (!isConfirmed(world, replaced, read, successor)) return null;
  const violation = world.violation ?? world.finish();
  return violation?.invariant === LINEARIZABLE ? violation : null;
}

/** Null unless the test's own clients both write and read. */
function writeOfWorkload({ clientsConfig, eventIndex }: World): Command | null {
  if (clientsConfig === null) return null;
  const workload = clientsConfig.workload.fork();
  const rng = new Rng(0);
  // No client has got that far, so a workload with unique values gives a new one.
  const sequence = eventIndex + 1;
  const commands = Array.from({ length: SAMPLE }, () =>
    workload.next(clientsConfig.count, sequence, (bound) => rng.below(bound)),
  );
  if (!commands.some((command) => command?.type === 'get')) return null;
  return commands.find((command) => command !== null && WRITES.has(command.type)) ?? null;
}

/** Sends a request, and delivers what follows from it, except to the node `unaware`. */
function isConfirmed(world: World, node: number, command: Command, unaware: number): boolean {
  if (world.violation !== null) return false;
  const request: RequestFault = {
    kind: 'request',
    node: world.nodeIds[node] as string,
    command: command as RequestFault['command'],
    isInHistory: true,
  };
  world.perform(world.scheduleFault(world.now, request));
  const { lastScripted: sequence, eventIndex: sent } = world;
  const answer = () => world.nodes[node]?.scriptAnswers?.find((one) => one.sequence === sequence);
  let left = EVENTS_EACH * world.nodes.length;
  takeSteps(world.protocol, () => {
    const event = world.violation === null ? firstDue(world, sent, node, unaware) : null;
    if (event === null) return false;
    world.perform(overdueBefore(world, event) ?? event);
    return --left > 0 && answer() === undefined;
  });
  return answer()?.response.type === 'ok';
}

/** Older messages of a new leader count too, because its first entry must commit before a write. */
function firstDue(world: World, since: number, node: number, unaware: number): PendingEvent | null {
  const events: PendingEvent[] = [];
  world.schedule.each((event) => {
    const { kind, actor, from, cause } = event;
    if (actor === unaware || from === unaware || world.nodes[actor]?.status !== 'up') return;
    const isScripted = kind === EventKind.request && from < 0 && cause === since;
    const isOfNode = kind === EventKind.message && (from === node || actor === node);
    if (isScripted || isOfNode || kind === EventKind.disk) events.push(event);
  });
  return events.toSorted((one, other) => one.at - other.at || byAge(one, other))[0] ?? null;
}
