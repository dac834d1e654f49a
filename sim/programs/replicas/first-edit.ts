/**
 * Before any fault, the replicas open one by one, and sync one edit. If that fails, the adapter is
 * a likelier cause than the library, so the test is inconclusive.
 */
import { NotSimulatedError, type World } from '../../engine/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { programOn } from '../cluster/index.ts';
import type { ReplicaRequest } from '../node/index.ts';
import type { Replica } from './replica.ts';
import type { Test } from './test.ts';

export const FIRST_EDIT_US = 60_000_000;
const ELEMENT = 'edit0';
const SHOWN_ELEMENTS = 3;
const LONGEST_LINE = 300;

export interface FirstStep {
  /** The index of the replica. */
  readonly by: number;
  readonly request: ReplicaRequest;
  /** Whether the open replicas must have the element afterwards. */
  readonly isHeld: boolean;
}

export function firstStepsOf({ replicas, config }: Test): FirstStep[] {
  const edit = (by: number, type: 'add' | 'remove'): FirstStep[] => [
    { by, request: { type, element: ELEMENT }, isHeld: type === 'add' },
    { by, request: { type: 'saved' }, isHeld: type === 'add' },
  ];
  return [
    ...replicas.map((_, by): FirstStep => ({ by, request: { type: 'open' }, isHeld: false })),
    ...edit(0, 'add'),
    ...(config.remove === false ? [] : edit(replicas.length - 1, 'remove')),
  ];
}

/** Throws if the step has failed, or is not complete when `isLate`. */
export function isComplete(
  { by, request, isHeld }: FirstStep,
  replicas: readonly Replica[],
  isLate: boolean,
): boolean {
  const actor = replicas[by] as Replica;
  const { type } = request;
  const opened = type === 'open' ? replicas.slice(0, by + 1) : replicas;
  for (const replica of opened) checkReplica(replica, type === 'open');
  const lagging = opened.find(({ elements }) => elements?.includes(ELEMENT) !== isHeld);
  if (actor.isIdle && lagging === undefined) return true;
  if (!isLate) return false;
  const suspect =
    opened.find(({ elements }) => elements === null) ?? (actor.isIdle ? lagging : actor);
  const { host, lastPrinted, hasConnected } = suspect ?? actor;
  const clues = [
    whyLate(suspect ?? actor, actor, isHeld),
    ...(hasConnected ? [] : [`${host} has not connected to any program: check its address`]),
    ...(lastPrinted === '' ? [] : [`${host} last printed: ${lastPrinted.slice(0, LONGEST_LINE)}`]),
  ];
  throw notStarted(clues.join('\n'));
}

function whyLate(replica: Replica, actor: Replica, isHeld: boolean): string {
  const { host, failure, pending, elements, isIdle } = replica;
  const within = `in ${formatDuration(FIRST_EDIT_US)}`;
  if (failure !== null) return `${failure.call}() of ${host} throws ${failure.error}`;
  if (elements === null || !isIdle) {
    const call = pending[0]?.call ?? 'read';
    return `${call}() of ${host} has not returned ${within} (${replica.placeOf(call)})`;
  }
  return (
    `${actor.host} has ${isHeld ? 'added' : 'removed'} ${ELEMENT}, ` +
    `but read() of ${host} has not shown that ${within}. ` +
    'All replicas must open the same document, and sync by themselves'
  );
}

/** Call it before the monitors, which would take the crash for a violation. */
export function checkExit(world: World, { host }: Replica): void {
  const { ended = null } = programOn(world.nodes[world.nodeIds.indexOf(host)]) ?? {};
  if (ended === null || ended.code === 0) return;
  throw notStarted(`${host} has exited with ${ended.error ?? `code ${ended.code}`}`);
}

function checkReplica(replica: Replica, isEmpty: boolean): void {
  const { host, elements, failure } = replica;
  // The server may still be starting, and a document may be unreadable while it loads.
  if (failure !== null && failure.call !== 'open' && failure.call !== 'read') {
    throw notStarted(`${failure.call}() of ${host} throws ${failure.error}`);
  }
  if (elements === null || elements.every((one) => one === ELEMENT && !isEmpty)) return;
  const expected = isEmpty ? 'no element before the first edit' : 'only the strings that add() got';
  const shown = elements.slice(0, SHOWN_ELEMENTS).join(', ');
  throw replica.mistakeIn(
    'read',
    `it returned ${shown || 'an empty string'}; expected ${expected}`,
  );
}

function notStarted(why: string): NotSimulatedError {
  return new NotSimulatedError(`the replicas do not sync before any fault: ${why}`, 'not-started');
}
