/** Stalls in one form: "these steps, then time passes without faults". */
import { demandOf, isMemberCheck, playCheck } from '../progress/index.ts';
import { isEventual, timed, World, type FaultAction } from '../engine/index.ts';
import { familyOf, type Fault } from '../faults/index.ts';
import { tryChanged, type Subject } from '../load/run/index.ts';
import { catalogue as builtIn } from '../load/registry/index.ts';
import { hasRandomByzantineFaults, nodeKindOf, removing, setting } from '../scenario/index.ts';
import { showingOnly, type Edit } from '../scenario/index.ts';
import { isSameKind, resolvedFault, withRequestNumber } from './steps/index.ts';
import { StepNotes } from '../search/index.ts';
import { followSteps, withFaultsGoingOn, type RunObserver, type Step } from '../trace/index.ts';
import { shrinkRequestOf } from './request.ts';
import { playNow, withNamedByzantineNodes, type Failure } from '../play/index.ts';

const FEWEST_EVENTS = 100_000;
const EVENTS_OF_CHECK = 512;

/**
 * Splits a failure into the steps that cause the stall and a check of progress. Only the steps are
 * shrunk, so no candidate fails just because a fault never ended or time ran out. Returns null if
 * the violation does not reproduce in this form.
 */
export function withStallCheck(found: Failure): Failure | null {
  const subject = withoutTimeline(found);
  if (subject === null) return null;
  const beginning = withoutMostOfCheck(found);
  return (beginning && split(beginning, subject)) ?? split(found, subject);
}

/** The check of a class is most of a long stall, and only its first events can have caused that. */
function withoutMostOfCheck(found: Failure): Failure | null {
  const { steps, violation } = found;
  const kept = lastFaultIn(steps) + 1 + EVENTS_OF_CHECK;
  if (!isMemberCheck(violation.invariant) || steps.length < 2 * kept) return null;
  return { ...found, steps: steps.slice(0, kept) };
}

function lastFaultIn(steps: readonly Step[]): number {
  return steps.findLastIndex(({ fault }) => fault && fault.kind !== 'request');
}

/** The step that has ended the faults of the search, or else the one after the last fault. */
function faultsEndIn(steps: readonly Step[]): number {
  const marked = steps.findIndex(({ endsFaults, fault }) => endsFaults && fault?.kind === 'heal');
  return marked < 0 ? lastFaultIn(steps) + 1 : marked;
}

/** `subject` has no timeline. */
function split(found: Failure, subject: Subject): Failure | null {
  const { seed, violation, atEnd } = found;
  const { steps, world } = replay(found);
  const lastFault = lastFaultIn(steps);
  const quietUs = violation.at - (steps[lastFault]?.at ?? 0);
  // Other steps may take longer to show the violation, unless it is checked only at the end.
  const forUs = atEnd ? quietUs : 2 * quietUs;
  const { invariant } = violation;
  const maxEvents = Math.max(FEWEST_EVENTS, 4 * steps.length);
  const demand = demandOf(world, invariant, { forUs, maxEvents });
  const check = { invariant, faults: closingFaults(steps, world), demand };
  const whole = { ...found, subject, seed, check };
  const { makeWorld, variant } = shrinkRequestOf(whole);
  const prefix = makeWorld(variant);
  if (prefix === null) return null;
  let done = 0;
  for (const cut of cutPoints(steps, faultsEndIn(found.steps), lastFault + 1)) {
    followSteps(prefix, steps.slice(done, cut));
    done = cut;
    if (prefix.violation !== null) break;
    const again = playCheck(prefix.fork(), check);
    if (again !== null && isSameKind(again, violation)) {
      return { ...whole, steps: steps.slice(0, cut) };
    }
  }
  return null;
}

/** Removes the faults, which become steps. */
function withoutTimeline({ subject, seed, violation: { invariant } }: Failure): Subject | null {
  const { scenario } = subject;
  const isPartitioned = scenario.network_assumptions.partition_probability > 0;
  return tryChanged(subject, [
    ...withNamedByzantineNodes(scenario),
    ...withoutRandomLies(subject, seed),
    ...removing('faults', 'random_faults'),
    ...(isPartitioned ? setting({ partition_probability: 0 }, 'network_assumptions') : []),
    ...showingOnly(invariant, safetyOfStory(subject, seed)),
  ]);
}

/**
 * Another check of progress could fail first, so only the violated one stays. A user's protocol
 * also keeps its rules of safety, from which its story takes its words.
 */
function safetyOfStory(subject: Subject, seed: string): string[] {
  if (builtIn.protocols.has(subject.scenario.protocol) || nodeKindOf(subject).runsPrograms)
    return [];
  const safety = subject
    .prepare(seed)
    .world.invariants.filter((one) => !isEventual(one) && !one.isOnDemand)
    .map(({ id }) => id);
  // A simpler world may have no clients, and then no history.
  return safety.filter((id) => !id.startsWith('history/'));
}

/** `byzantine: true` implies a timeline of random lies. A list of the same nodes does not. */
function withoutRandomLies(subject: Subject, seed: string): Edit[] {
  if (!hasRandomByzantineFaults(subject.scenario)) return [];
  const world = new World(subject.prepare(seed).world, timed);
  const byzantine = world.nodeIds.filter((_, node) => world.isByzantine(node));
  return byzantine.length === 0 ? [] : setting({ byzantine }, 'network_assumptions');
}

/** The run with each fault as it was performed, so that its steps need no timeline. */
function replay({ subject, seed, steps: given }: Failure): { steps: Step[]; world: World } {
  const notes = new StepNotes();
  const { steps } = notes;
  let world!: World;
  const resolving: RunObserver = {
    begin(begun) {
      world = begun;
      notes.begin(world);
    },
    beforeEvent: (event) => notes.beforeEvent(event),
    afterEvent() {},
    onFault(done) {
      const step = steps.pop() as Step;
      const resolved = resolvedFault(step.fault as FaultAction, withRequestNumber(world, done));
      // The end of a fault that lasts `forUs` is a step of its own.
      const { forUs: _, ...fault } = resolved;
      if (!('skipped' in done)) steps.push({ ...step, fault });
    },
  };
  playNow({ subject, seed, steps: given.map(withFaultsGoingOn) }, { observers: [resolving] });
  return { steps, world };
}

/**
 * Prefix lengths to try, ascending: 0, the end of the faults, ever longer prefixes, and the start
 * of the last round of requests.
 */
function cutPoints({ length }: readonly Step[], faultsEnd: number, lastRound: number): number[] {
  const cuts = [0, faultsEnd, lastRound];
  for (let more = 16; faultsEnd + more < length; more *= 2) cuts.push(faultsEnd + more);
  return [...new Set([...cuts, length - 1, length])]
    .filter((cut) => cut >= 0)
    .sort((a, b) => a - b);
}

/** Returns actions that leave any world with exactly the faults active at the end of the run. */
function closingFaults(steps: readonly Step[], { nodes }: World): FaultAction[] {
  const having = (...states: string[]) =>
    nodes.filter(({ status }) => states.includes(status)).map(({ id }) => id);
  const drifting = nodes.filter(({ clock }) => clock.driftPpm !== 0);
  const faults: Fault[] = [
    ...(['partitions', 'messages', 'liars', 'disks'] as const).map((what): Fault => {
      return { kind: 'heal', what };
    }),
    // Healing a clock makes it jump, which a protocol with leases need not survive.
    { kind: 'clock-drift', nodes: having('up', 'paused', 'down'), ppm: 0 },
    ...drifting.map(({ id, clock }): Fault => {
      return { kind: 'clock-drift', nodes: [id], ppm: clock.driftPpm };
    }),
    ...stillInForce(steps),
    { kind: 'crash', nodes: having('down') },
    { kind: 'restart', nodes: having('up', 'paused') },
    { kind: 'resume', nodes: having('up') },
    { kind: 'pause', nodes: having('paused') },
  ];
  return faults.filter((fault) => !('nodes' in fault) || fault.nodes.length > 0);
}

/** The faults of links, disks and Byzantine nodes that no later step has ended. */
function stillInForce(steps: readonly Step[]): Fault[] {
  let lasting: Fault[] = [];
  for (const fault of steps.flatMap((step) => (step.fault as Fault | undefined) ?? [])) {
    if (fault.kind === 'heal') {
      lasting = lasting.filter(({ kind }) => fault.what !== 'all' && fault.what !== familyOf(kind));
    } else if (fault.kind === 'end') {
      lasting = lasting.filter((one) => !isEndedBy(one, fault.fault));
    } else if (lasts(fault)) lasting.push(fault);
  }
  return lasting;
}

function isEndedBy(fault: FaultAction, ended: FaultAction): boolean {
  const isEqual = (key: string) => JSON.stringify(fault[key]) === JSON.stringify(ended[key]);
  return Object.keys(fault).every(isEqual);
}

function lasts(fault: Fault): boolean {
  if (fault.kind === 'disk') return ['slow', 'full', 'failing'].includes(fault.problem);
  const kinds = ['loss', 'duplicate', 'delay', 'reorder', 'replay-old', 'byzantine'];
  return kinds.includes(fault.kind) || familyOf(fault.kind) === 'partitions';
}
