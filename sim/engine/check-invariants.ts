/** When a world's monitors are called, and which node a violation names. */
import type { WithClassDetails } from './nodes/class-details.ts';
import { withObservation } from './nodes/decisions-so-far.ts';
import { aliasKeysOf, storedAliases } from './aliases.ts';
import { FINAL_CHECK } from './bounds.ts';
import { failureKey, protocolKey } from './identity.ts';
import { accepts, continuesAfter, doubtsAbout, noKnownFailures, struckUntil } from './known.ts';
import type { Doubt, KnownEntry } from './known.ts';
import { EventKind, type PendingEvent } from './event.ts';
import {
  handlersDoNotThrow,
  isEventual,
  type Diagnoser,
  type Finding,
  type Reviewer,
  type Violation,
  type Watcher,
} from './monitor.ts';
import { askLookout, hasLastingFaults, lookoutsOf } from './lookouts.ts';
import type { NodeView } from './view.ts';
import type { World } from './world-interface.ts';
import { BEYOND_BOUNDS, checkWarnings, stopIfAsked } from './warnings.ts';

/**
 * Calls the monitors after an event at `actor` (-1: at no single node). If the handler threw, that
 * is the violation instead.
 */
export function checkAfterEvent(
  world: World,
  { kind }: PendingEvent,
  actor: number,
  threw: Finding | null,
): void {
  if (threw !== null) report(world, handlersDoNotThrow.id, actor, threw);
  else if (kind === EventKind.fault) checkAllNodes(world, actor);
  else if (actor < world.nodes.length) checkNode(world, actor, actor);
  else checkClients(world);
  checkWarnings(world, actor);
  if (world.violation !== null) endEarlyIfKnown(world);
}

export function checkAtStart(world: World): void {
  checkAllNodes(world, -1);
  markImpossibleStart(world);
  checkWarnings(world, -1);
  endEarlyIfKnown(world);
}

/** Only the protocol's own invariants say what is impossible: a user's rule may just be false. */
function markImpossibleStart(world: World): void {
  const { violation, config, protocol } = world;
  if (violation === null || config.initialDurable === null) return;
  if (!violation.invariant.startsWith(`${protocol.name}/`)) return;
  const message = `this start is impossible: ${violation.message}`;
  world.violation = { ...violation, message, isImpossibleStart: true };
}

/** Monitors that check in batches may have a new failure that they have not reported yet. */
function endEarlyIfKnown(world: World): void {
  if (world.violation?.isKnown !== true) return;
  checkAtStop(world);
  world.known = { ...(world.known ?? noKnownFailures), isEarly: true };
}

/** A known failure gives way to any other that the same event, or the end of the run, shows. */
function isDecided({ violation, known }: World): boolean {
  return violation !== null && (violation.isKnown !== true || known?.isEarly === true);
}

function isSpent(world: World, watcher: string): boolean {
  const { known, config, excused } = world;
  if (excused?.includes(watcher) === true) return true;
  const untilUs = config.checkedUntil?.[watcher];
  if (untilUs !== undefined && !world.isStarting && world.now > endOf(world, untilUs)) return true;
  return known !== undefined && known.spent.includes(watcher);
}

export function waitsForProgress({ config }: Pick<World, 'config'>, invariant: string): boolean {
  return config.invariants.some((one) => one.id === invariant && one.waitsForProgress === true);
}

/** Checks every node. A violation is attributed to `blamed` (-1: to no node). */
function checkAllNodes(world: World, blamed: number): void {
  for (let i = 0; i < world.nodes.length && !isDecided(world); i++) {
    checkNode(world, i, blamed);
  }
}

/** Calls `atStop`, and also `atEnd` if the run has reached its end. */
export function checkAtEnd(world: World, isTimeUp: boolean): Violation | null {
  checkAtStop(world);
  if (isDecided(world) || !hasEnded(world, isTimeUp)) return world.violation;
  for (const { id, monitor } of world.watchers) {
    const finding = isSpent(world, id) ? null : monitor.atEnd?.(world);
    if (finding && !isDecided(world)) report(world, id, -1, diagnosed(world, id, finding));
  }
  if (hasLastingFaults(world)) lookOut(world, -1, (monitor) => monitor.atEnd?.(world));
  // The caller runs `finally` only for a run without a violation, and then asks again.
  if (world.violation?.isKnown === true && world.unjudged.includes(FINAL_CHECK)) {
    world.violation = null;
    world.known = { ...noKnownFailures, entries: world.known?.entries ?? [] };
  }
  return world.violation;
}

/** Calls only `atStop`. */
export function checkAtStop(world: World): void {
  for (const { id, monitor } of world.watchers) {
    if (monitor.atStop === undefined || isSpent(world, id)) continue;
    report(world, id, -1, monitor.atStop(world));
  }
  if (hasLastingFaults(world)) lookOut(world, -1, (monitor) => monitor.atStop?.(world));
}

/** `node`: that of the event, or -1. */
function lookOut(world: World, node: number, call: Parameters<typeof askLookout>[2]): void {
  for (const lookout of lookoutsOf(world)) {
    const { id, correctOnly } = lookout;
    if ((correctOnly && node >= 0 && world.isByzantine(node)) || isSpent(world, id)) continue;
    report(world, id, -1, askLookout(world, lookout, call));
  }
}

/** A run has not ended while an event that was due before its end is pending. */
function hasEnded(world: World, isTimeUp: boolean): boolean {
  const { lastsUs } = world.config;
  if (lastsUs === undefined) return isTimeUp || world.next() === null;
  return world.nextTime() > endOf(world, lastsUs);
}

/** When a run of this duration ends: the start-up and the quiet time do not count. */
export function endOf({ readyAt, config }: World, durationUs: number): number {
  return readyAt + durationUs + (config.quietUs ?? 0);
}

/** The ids of invariants with an end-of-run check, which a shortened run does not test. */
export function endingIn({ watchers }: Pick<World, 'watchers'>): readonly string[] {
  return watchers.flatMap(({ id, monitor }) => (monitor.atEnd === undefined ? [] : [id]));
}

/** Only the first violation of a run is recorded. */
function report(world: World, watcher: string, actor: number, finding: Finding | null): void {
  if (finding === null) return;
  if (finding.anomaly !== undefined && !isDecided(world)) setDoubts(world, watcher, []);
  for (const reported of [finding, ...(finding.others ?? [])]) {
    if (isDecided(world)) return;
    const one = asListed(world, watcher, reported);
    if (one === null) continue;
    const lie = world.adversary?.doubtfulLie;
    if (lie) {
      world.usage = { ...world.usage, ignored: one.invariant ?? watcher };
      const message = `after ${lie.text}, ${one.message}`;
      return stopIfAsked(world, actor, { ...one, message, id: lie.code });
    }
    if (world.isBeyondBounds && ignores(world, one.invariant ?? watcher)) {
      return stopIfAsked(world, actor, { ...one, id: BEYOND_BOUNDS });
    }
    const violation = violationFrom(world, watcher, actor, withBorrowedLie(world, one));
    if (violation === null) continue;
    if (violation.isKnown === true) world.violation ??= violation;
    else world.violation = reviewed(world, violation);
  }
}

/** Schism cannot see every signature, so the user has to judge whether such a lie is possible. */
function withBorrowedLie({ adversary, struck }: World, finding: Finding): Finding {
  for (let link = adversary && struck; link !== null; link = link.before) {
    if (link.action['borrowed'] === undefined) continue;
    const text =
      'a lie has a message from another run; no real attacker has that if it holds a signature ' +
      'or MAC which `host.sign` has not made';
    return { ...finding, facts: [...finding.facts, { text }] };
  }
  return finding;
}

/**
 * Only a listed invariant can fail a run. A finding that names a skipped one is dropped, and one
 * with any other unlisted id belongs to the invariant of its monitor.
 */
function asListed({ config }: World, watcher: string, finding: Finding): Finding | null {
  const { invariant } = finding;
  if (invariant === undefined || config.invariants.some(({ id }) => id === invariant)) {
    return finding;
  }
  return config.skipped?.includes(invariant) === true ? null : { ...finding, invariant: watcher };
}

function setDoubts(world: World, watcher: string, doubts: readonly Doubt[]): void {
  const { known } = world;
  if (known === undefined) return;
  // A rule may report the same failure after every event.
  const distinct = new Map(doubts.map((one) => [`${one.entry} ${one.name}`, one]));
  world.known = { ...known, doubts: { ...known.doubts, [watcher]: [...distinct.values()] } };
}

function diagnosed(world: World, id: string, finding: Finding): Finding {
  const invariant = world.config.invariants.find((one) => one.id === id);
  return (invariant as Partial<Diagnoser> | undefined)?.diagnose?.(world, finding) ?? finding;
}

function reviewed(world: World, found: Violation): Violation {
  let violation = found;
  for (const one of world.config.invariants) {
    violation = (one as Partial<Reviewer>).review?.(world, violation) ?? violation;
  }
  return violation;
}

/** A known or excused failure is also noted in the world. Null if the run goes on after it. */
function violationFrom(
  world: World,
  watcher: string,
  actor: number,
  finding: Finding,
): Violation | null {
  if (world.config.excusesStall?.(world, watcher) === true) {
    world.excused = [...(world.excused ?? []), watcher];
    return null;
  }
  const { happened, stack: _stack, others: _others, anomaly: _anomaly, ...worded } = finding;
  const { aliases: _aliases, endsRun: _endsRun, ...found } = worded;
  const isEarlier = happened !== undefined && happened.event < world.eventIndex;
  const place = isEarlier
    ? { event: happened.event, at: Math.min(happened.at, world.now), node: null }
    : { event: world.eventIndex, at: world.now, node: world.nodeIds[actor] ?? null };
  const key = world.config.hosts === undefined ? protocolKey(finding) : failureKey(finding);
  const stored = storedAliases(aliasKeysOf(finding));
  // A finding that names its invariant overrides the watcher's.
  const violation: Violation = { invariant: watcher, ...place, ...found, key, ...stored };
  const listed = world.config.known ?? [];
  const struck = struckUntil(world.struck, place.at);
  const matching = [...listed.entries()]
    .filter(([, entry]) =>
      accepts(entry, violation.invariant, { ...finding, key }, undefined, struck),
    )
    .map(([index]) => index);
  const [first] = matching;
  if (first === undefined) return violation;
  const before = world.known ?? noKnownFailures;
  world.known = { ...before, entries: [...new Set([...before.entries, ...matching])] };
  const doubts = doubtsAbout(listed, first, finding, struck);
  if (doubts.length > 0)
    setDoubts(world, watcher, [...(before.doubts?.[watcher] ?? []), ...doubts]);
  if (continuesAfter(listed[first] as KnownEntry, finding)) return null;
  const spent = [...before.spent, watcher];
  world.known = { ...world.known, ending: before.ending ?? first, spent };
  return { ...violation, isKnown: true };
}

/** Whether `known` lets the run go on after this failure. If so, the failure is counted. */
export function goesOnAfter(world: World, invariant: string, finding: Finding): boolean {
  const entry = world.config.known?.find((one) =>
    accepts(one, invariant, finding, undefined, world.struck),
  );
  if (entry === undefined || !continuesAfter(entry, finding)) return false;
  return violationFrom(world, invariant, -1, finding) === null;
}

/**
 * Progress may need further epochs, so it is still checked beyond the bounds. Any other violation
 * there is only noted, and so is all that follows from it.
 */
function ignores(world: World, id: string): boolean {
  if (world.usage.ignored !== null) return true;
  if (world.config.invariants.some((one) => one.id === id && isEventual(one))) return false;
  world.usage = { ...world.usage, ignored: id };
  return true;
}

function noteEpoch(world: World, node: number, last: number): void {
  const { state } = world.nodes[node] as NodeView;
  if (world.isBeyondBounds || state === null || world.isByzantine(node)) return;
  world.isBeyondBounds = world.protocol.observe(state).epoch > last;
}

/** By node: a number that changes whenever its status or incarnation does. */
export function statusCodesOf(nodes: readonly NodeView[]): readonly number[] {
  return nodes.map(statusCodeOf);
}

function statusCodeOf({ status, incarnation }: NodeView): number {
  return 3 * incarnation + (status === 'up' ? 0 : status === 'paused' ? 1 : 2);
}

/** The one node whose status code has changed, or -1 if none or several have. */
export function changedNodeSince(before: readonly number[], nodes: readonly NodeView[]): number {
  const struck = nodes.filter((node) => statusCodeOf(node) !== before[node.index]);
  return struck.length === 1 ? (struck[0] as NodeView).index : -1;
}

function checkNode(world: World, node: number, blamed: number): void {
  // A monitor need not work after it has reported.
  if (world.usage.ignored !== null) return;
  const lastEpoch = world.config.bounds?.epochs;
  if (lastEpoch !== undefined) noteEpoch(world, node, lastEpoch);
  followDecisions(world, node);
  const { watchers } = world;
  for (let i = 0; i < watchers.length; i++) {
    const { id, monitor, correctOnly } = watchers[i] as Watcher;
    if ((correctOnly && world.isByzantine(node)) || isSpent(world, id)) continue;
    const finding = monitor.afterEvent(world, node);
    if (finding === null) continue;
    report(world, id, blamed, finding);
    if (isDecided(world) || world.usage.ignored !== null) return;
  }
  if (hasLastingFaults(world)) lookOutAfterEvent(world, node);
}

/** It is a function of its own, so that `checkNode` creates no closure. */
function lookOutAfterEvent(world: World, node: number): void {
  lookOut(world, node, (monitor) => monitor.afterEvent(world, node));
}

function followDecisions(world: World, node: number): void {
  const { decidedAtStart } = world.protocol as WithClassDetails;
  if (decidedAtStart === undefined) return;
  const state = world.nodes[node]?.state ?? null;
  if (state === null) return;
  const before = world.decisionsSoFar ?? { most: decidedAtStart };
  const seen = world.protocol.observe(state);
  world.decisionsSoFar = withObservation(before, node, seen, !world.isByzantine(node));
}

function checkClients(world: World): void {
  if (world.usage.ignored !== null) return;
  for (const { id, monitor } of world.watchers) {
    if (monitor.afterClient === undefined || isSpent(world, id)) continue;
    report(world, id, -1, monitor.afterClient(world));
  }
  if (hasLastingFaults(world)) lookOut(world, -1, (monitor) => monitor.afterClient?.(world));
}
