/**
 * The check of progress that ends a stall's run, as data. Every candidate of a shrink gets the same
 * one, and so does the saved scenario.
 */
import { endingIn, endSearchFaults, EventKind, run, UnderSearch } from '../engine/index.ts';
import type { FaultAction, Violation, World } from '../engine/index.ts';
import { probe, writeFault, type WrittenStep } from '../faults/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { perform } from './end-faults.ts';
import { isMemberCheck } from './members/checks.ts';
import { sendCommands } from './members/commands.ts';
import { stallSoFar } from './members/monitor.ts';
import { PROBE_US, PROBES, PROGRESS } from './monitors/core-progress.ts';
import { needsWholePhase } from './monitors/fault-free-phase.ts';

export interface StallCheck {
  readonly invariant: string;
  /** These actions end all faults, except those that lasted to the end of the original run. */
  readonly faults: readonly FaultAction[];
  /** What follows those actions. The commands of a class depend on who leads by then. */
  readonly demand: 'commands' | Wait;
}

/** Time passes. After that, the leader gets `probes` puts, `PROBE_US` apart. */
interface Wait {
  readonly forUs: number;
  readonly probes: number;
  readonly maxEvents: number;
}

/** What makes this invariant fail in a stalled cluster. `wait` is enough for one of time alone. */
export function demandOf(
  world: World,
  invariant: string,
  wait: Omit<Wait, 'probes'>,
): StallCheck['demand'] {
  if (isMemberCheck(invariant)) return 'commands';
  if (invariant !== PROGRESS) return { ...wait, probes: 0 };
  return { ...wait, forUs: PROBES * PROBE_US, probes: PROBES * world.network.lossFactor };
}

/** Events between two checks whether the invariant has seen progress. */
const STRIDE = 64;

/** Ends the faults and lets time pass, until the invariant is violated or has seen progress. */
export function playCheck(world: World, check: StallCheck): Violation | null {
  if (!endFaults(world, check)) return null;
  if (check.demand === 'commands') sendCommands(world);
  else awaitStall(world, check.invariant, check.demand);
  return world.violation;
}

/** Whether the first commands of a class's check find the world in the stall with this key. */
export function seemsStalled(
  world: World,
  check: StallCheck,
  key: Violation['key'],
  commands: number,
): boolean {
  if (!endFaults(world, check)) return false;
  sendCommands(world, commands);
  return world.violation === null && stallSoFar(world, check.invariant) === key;
}

/** The demand as the steps of a schedule, and its end. `world` has had the check's faults. */
export function writtenDemand(
  world: World,
  { demand }: StallCheck,
): { readonly steps: readonly WrittenStep[]; readonly endUs: number } {
  const waiting = (us: number): string => `run ${formatDuration(us)}`;
  if (demand === 'commands') {
    endSearchFaults(world);
    const sent = sendCommands(world);
    const steps = sent.flatMap(({ requests, waitUs }) => [
      ...requests.map((request) => writeFault(request)),
      waiting(waitUs),
    ]);
    return { steps, endUs: world.now };
  }
  const steps = Array.from({ length: demand.probes }, (_, i) => [
    waiting(i === 0 ? demand.forUs : PROBE_US),
    writeFault(probe(i + 1)),
  ]).flat();
  return { steps, endUs: quietUntil(world, demand) + demand.probes * PROBE_US };
}

/** Returns false if a fault would outlast the check. */
function endFaults(world: World, { faults }: StallCheck): boolean {
  // A fault that a step has scheduled, such as the kill after a stop, would never be ended.
  let isFaultPending = false;
  world.schedule.each(({ kind, payload }) => {
    // A single lie needs no end.
    isFaultPending ||= kind === EventKind.fault && (payload as FaultAction).kind !== 'lie';
  });
  if (isFaultPending) return false;
  for (const [i, fault] of faults.entries()) {
    // The invariant's deadline counts from the last of these actions.
    const { director } = world;
    if (director instanceof UnderSearch) director.isOver = i === faults.length - 1;
    perform(world, fault);
  }
  return true;
}

/** The time at which the probes start. `atEnd` checks run only after the scenario's duration. */
function quietUntil(world: World, { forUs }: Wait): number {
  const lastsUs = endingIn(world).length > 0 ? (world.config.lastsUs ?? 0) : 0;
  return Math.max(world.now + forUs, lastsUs);
}

function awaitStall(world: World, id: string, wait: Wait): void {
  const isOpen = () => world.unjudged.includes(id);
  const needsAll = world.config.invariants.some((one) => one.id === id && needsWholePhase(one));
  const mayStopEarly = !needsAll && isOpen() && !endingIn(world).includes(id);
  const lastEvent = world.counters.events + wait.maxEvents;
  let untilUs = quietUntil(world, wait);
  for (let probes = 0; world.counters.events < lastEvent;) {
    const { reason } = run(world, { untilUs, maxEvents: STRIDE });
    if (reason === 'violation' || (mayStopEarly && !isOpen())) break;
    if (reason === 'events') continue;
    if (probes === wait.probes) break;
    perform(world, probe(++probes));
    untilUs += PROBE_US;
  }
}
