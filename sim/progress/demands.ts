/**
 * The steps of a check of progress. Each changes a world whose faults have ended, and that uses
 * timed order. It returns false if a limit has cut it short.
 */
import { isAwaited, noteOutcome, type Monitor, type World } from '../engine/index.ts';
import {
  coreProgressMonitor,
  highestDecided,
  lastProbeIn,
  PROGRESS,
  showsDecisions,
} from './monitors/core-progress.ts';
import {
  IDLE_PROGRESS,
  idleDeadlineUs,
  idlePatience,
  laggingMembers,
  referenceIn,
  unaskedIdleMonitor,
} from './members/idle.ts';
import { isMemberCheck } from './members/checks.ts';
import { probe } from '../faults/index.ts';
import { lastEventOfCheck, sendCommands } from './members/commands.ts';
import { needsAllNodes, spareMonitorsOfAllNodes, unstatedIn } from './bare-quorum.ts';
import { availableNodes } from './core.ts';
import { endFaults, perform } from './end-faults.ts';
import { missNews } from './missed-news.ts';
import { defaultLiveness, hasIdleCheck, takesProbes, type Plan } from './plan.ts';
import { awaitAnswers, nextDeadlineIn, noteCut, pass, waitingChecks } from './waits.ts';

/** The first puts may not count: a monitor begins anew while overdue messages arrive. */
const SPARE_PROBES = 2;
/** The idle wait ends after this share of its deadline if the cluster has no leader by then. */
const SHARE_FOR_ELECTION = 0.4;
/** The idle wait begins anew with each leader, and whenever a member comes closer. */
const IDLE_DEADLINES = 3;
/** Loss multiplies the puts, so together they have a limit too. */
const MOST_EVENTS_OF_PROBES = 400_000;

/**
 * Ends all faults, and lets the world's own monitors see the core recover. The leader then gets
 * several requests, and a new position must be decided after one of them.
 */
export function playPhase(world: World, plan: Plan): boolean {
  const { core, boundUs, checksProgress = true } = plan;
  const isBare = core.length < availableNodes(world).length;
  if (isBare) spareMonitorsOfAllNodes(world);
  const unstated = unstatedIn(world.config);
  const invariants = world.config.invariants.filter(
    (one) => !isBare || !needsAllNodes(one) || unstated.includes(one),
  );
  endFaults(world, plan);
  if (world.usage.isStranded) return true;
  // A short check may have probes too: while all nodes are down, none shows its log.
  const hasProbes = checksProgress && takesProbes(world);
  const outlasts = hasProbes || boundUs >= defaultLiveness.boundUs;
  if (!awaitAnswers(world, invariants, boundUs, outlasts)) return noteSkipped(world, hasProbes);
  if (plan.waitsIdle === true && !awaitIdleMembers(world)) return false;
  return !checksProgress || !takesProbes(world) || sendProbes(world, plan);
}

/** A limit has ended the phase before these checks began. One cut in a run is enough to tell. */
function noteSkipped(world: World, hasProbes: boolean): false {
  if (world.outcomes?.some(({ outcome }) => outcome === 'cut') === true) return false;
  if (hasProbes) noteCut(world, PROGRESS);
  if (hasIdleCheck(world) && isAwaited(world, IDLE_PROGRESS)) noteCut(world, IDLE_PROGRESS);
  return false;
}

/** Compares the members with their leader, before a command can repair one. */
export function awaitIdleMembers(world: World): boolean {
  if (!hasIdleCheck(world)) watchWith(world, IDLE_PROGRESS, unaskedIdleMonitor(world));
  const deadlineUs = idleDeadlineUs(world);
  if (!showsDecisions(world) || !Number.isFinite(deadlineUs)) return true;
  const electedBy = world.now + SHARE_FOR_ELECTION * deadlineUs;
  const isDone = (): boolean =>
    !isAwaited(world, IDLE_PROGRESS) || (world.now > electedBy && referenceIn(world) === undefined);
  const since = { at: world.now, event: world.eventIndex };
  let isInTime = pass(world, since.at + IDLE_DEADLINES * deadlineUs, isDone);
  // A member that still lags may wait for a long timer.
  const patience = isInTime && !isDone() && hasIdleCheck(world) ? idlePatience(world, since) : 0;
  if (typeof patience === 'number' && patience > deadlineUs) {
    isInTime = pass(world, world.now + patience, isDone);
  }
  if (!hasIdleCheck(world)) {
    world.watchers = world.watchers.filter(({ id }) => id !== IDLE_PROGRESS);
  } else if (!isInTime) {
    noteCut(world, IDLE_PROGRESS);
  } else if (!world.unjudged.includes(IDLE_PROGRESS)) {
    // Commands follow, and each makes the monitor begin anew.
    noteOutcome(world, { invariant: IDLE_PROGRESS, outcome: 'decided' });
  }
  // Unasked, the other checks still get their turn, and tell a flood by themselves.
  return isInTime || !hasIdleCheck(world);
}

/** The puts of `liveness/core-makes-progress`, until one is decided. */
export function sendProbes(world: World, plan: Plan): boolean {
  const { boundUs, requests, isCoreKnown = false } = plan;
  const isListed = world.config.invariants.some(({ id }) => id === PROGRESS);
  const pace = { probes: requests, eachUs: Math.round(boundUs / requests), isCoreKnown };
  watchWith(world, PROGRESS, coreProgressMonitor(pace));
  const most = requests * world.network.lossFactor + SPARE_PROBES;
  const lastEvent = world.counters.events + MOST_EVENTS_OF_PROBES;
  const hasAnswered = (): boolean => world.violation !== null || !isAwaited(world, PROGRESS);
  let isInTime = true;
  for (let sent = 0; isInTime && sent < most && !hasAnswered(); sent++) {
    perform(world, probe(lastProbeIn(world) + 1));
    isInTime = pass(world, world.now + pace.eachUs, hasAnswered);
    isInTime &&= hasAnswered() || world.counters.events < lastEvent;
  }
  if (!isInTime) noteCut(world, PROGRESS);
  if (!isListed) world.watchers = world.watchers.filter(({ id }) => id !== PROGRESS);
  return isInTime;
}

/** The commands of a class's checks, until its members have decided one. */
export function askMembers(world: World): boolean {
  const lastEvent = lastEventOfCheck(world);
  sendCommands(world);
  if (world.violation !== null || world.counters.events < lastEvent) return true;
  const open = world.watchers.filter(({ id }) => isMemberCheck(id) && isAwaited(world, id));
  for (const { id } of open) noteCut(world, id);
  return open.length === 0;
}

/** Further requests, one after another. Each round goes on until no member lags. */
export function askFurther(world: World, plan: Plan): boolean {
  const { furtherRounds = 0, missedNews } = plan;
  let round = 0;
  for (; round < furtherRounds; round++) {
    // A saved run shows this step too, so that its monitors also begin anew.
    perform(world, { kind: 'heal', what: 'messages' });
    const before = highestDecided(world);
    const hasDecided = (): boolean => highestDecided(world) > before;
    if (!requestDecision(world, plan, hasDecided)) return false;
    if (world.violation !== null || !hasDecided()) break;
    if (!awaitLaggards(world, plan)) break;
  }
  if (round === furtherRounds && missedNews !== undefined) {
    withoutClients(world, () => missNews(world, missedNews) && awaitIdleMembers(world));
  }
  const { invariants } = world.config;
  const isOpen = waitingChecks(invariants).some(({ id }) => isAwaited(world, id));
  return !isOpen || awaitAnswers(world, invariants, 0, true);
}

/** A cluster is never idle while its clients reach it, and their next write repairs a member. */
function withoutClients(world: World, step: () => void): void {
  const clients = world.clients.map(({ id }) => id);
  if (clients.length === 0 || !hasIdleCheck(world)) return step();
  perform(world, { kind: 'partition', sides: [world.nodeIds, clients] });
  step();
  perform(world, { kind: 'heal', what: 'partitions' });
}

function requestDecision(world: World, plan: Plan, hasDecided: () => boolean): boolean {
  if (plan.asksMembers === true) return askMembers(world);
  if (plan.checksProgress === true && takesProbes(world)) return sendProbes(world, plan);
  // Another request could wake a node that should have acted by itself, so the first gets its time.
  sendCommands(world, 1, hasDecided);
  if (hasDecided() || !showsDecisions(world)) return true;
  if (!awaitAnswers(world, world.config.invariants, 0, true)) return false;
  sendCommands(world, Infinity, hasDecided);
  return true;
}

/** Whether all members have caught up. Meanwhile the monitors may see one that is stuck. */
function awaitLaggards(world: World, plan: Plan): boolean {
  const lags = (): boolean => {
    const reference = referenceIn(world);
    return reference !== undefined && laggingMembers(world, reference).length > 0;
  };
  if (plan.waitsIdle === true || hasIdleCheck(world)) awaitIdleMembers(world);
  else pass(world, nextDeadlineIn(world), () => !lags());
  return world.violation === null && !lags();
}

/** Gives the world this monitor, in place of any that the invariant has had. */
export function watchWith(world: World, id: string, monitor: Monitor): void {
  const others = world.watchers.filter((one) => one.id !== id);
  world.watchers = [...others, { id, monitor, correctOnly: false }];
}
