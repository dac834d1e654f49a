/** Steps of the code under test that look wrong, but fail no test. */
import { isEventual, type Finding, type Monitor } from './monitor.ts';
import { writeStopsIn } from './nodes/write-stops.ts';
import { CHECK_CUT, faultsToCome, isAwaited, outcomesIn, stopsAt } from './outcomes.ts';
import { warningOfOutcome } from './outcomes.ts';
import type { WorldView } from './view.ts';
import type { World } from './world-interface.ts';

export interface Warning extends Pick<Finding, 'message' | 'facts'> {
  /** The code of its reason. If a result may have several of that code, `: ` and a key follow. */
  readonly id: string;
}

/** A monitor that also has warnings. */
export interface WarningSource {
  warningsSoFar(world: WorldView): readonly Warning[];
}

/** A run that stops at a warning has a violation whose id is this and the warning's code. */
export const WARNING_GROUP = 'warning/';

/** The only warning that the engine itself notices. */
export const BEYOND_BOUNDS = 'violated-beyond-bounds';

/** The warning of a search that has kept a node down. Its key is the id of an invariant. */
export const NODE_DOWN = 'violated-while-node-down';

/** The warning of a check that fails in a long run without faults too. Its key is its id. */
export const ENDED_EARLY = 'check-ended-early';

/** The warning that takes the place of a violation after a lie that lacks a required field. */
export const MALFORMED_LIE = 'malformed-lie';

/** The same after a lie from another run, in a test that does not trust such lies. */
export const BORROWED_LIE = 'borrowed-lie';

/** The same for an exception after any lie to a class that has no `isWellFormed`. */
export const EXCEPTION_AFTER_LIE = 'exception-after-lie';

export const SPOILED_EVIDENCE = 'spoiled-evidence-accepted';

export function warningsOfMonitor(monitor: Monitor, world: WorldView): readonly Warning[] {
  return (monitor as Partial<WarningSource>).warningsSoFar?.(world) ?? [];
}

function warningsIn(world: World): Warning[] {
  const warnings = world.watchers.flatMap(({ monitor }) => warningsOfMonitor(monitor, world));
  for (const { isExplained, key, text, node, event } of writeStopsIn(world)) {
    if (isExplained) continue;
    const message = `after a failed write, ${node} stopped with another error: ${key}`;
    warnings.push({ id: `stop-unexplained: ${key}`, message, facts: [{ text, node, event }] });
  }
  return world.adversary?.warning ? [...warnings, world.adversary.warning] : warnings;
}

export function warningIdsIn(world: World): string[] {
  const ids = warningsIn(world).map(({ id }) => id);
  for (const id of Object.keys(world.config.checkedUntil ?? {})) ids.push(`${ENDED_EARLY}: ${id}`);
  ids.push(...outcomesIn(world).flatMap((one) => warningOfOutcome(one) ?? []));
  if (world.usage.ignored === null) return ids;
  return [world.adversary?.doubtfulLie?.code ?? BEYOND_BOUNDS, ...ids];
}

/** Ends the run if it has the warning at which the scenario stops. */
export function checkWarnings(world: World, actor: number): void {
  if (world.config.stopsAtWarning === undefined) return;
  for (const warning of warningsIn(world)) stopIfAsked(world, actor, warning);
  stopAtFlood(world, world.config.stopsAtWarning);
}

/** Fewer than any limit of a check, and enough to show what repeats. */
const SHOWN_OF_FLOOD = 10_000;

/** Only a search has limits for its checks. So the run of a check that was cut has its own. */
function stopAtFlood(world: World, stopsAtWarning: string): void {
  if (!stopsAtWarning.startsWith(CHECK_CUT) || world.violation !== null) return;
  let fault = world.struck;
  while (fault?.action.kind === 'request') fault = fault.before;
  const { eventIndex: event, now: at, counters, config } = world;
  const events = event - (fault?.event ?? -1);
  if (events < SHOWN_OF_FLOOD && counters.events !== config.maxEvents) return;
  const invariant = world.watchers.find(
    ({ id }) => stopsAt(config, CHECK_CUT, id) && isWaitingCheck(world, id),
  )?.id;
  if (faultsToCome(world) > 0 || invariant === undefined) return;
  const ms = Math.round((at - (fault?.at ?? 0)) / 1000);
  const message = `the check has no answer after ${events} events in ${ms} ms without faults`;
  world.violation = { invariant, event, at, node: null, message, facts: [], key: CHECK_CUT };
}

/** A check that a search adds, or that is on demand, waits only once a command has been sent. */
function isWaitingCheck(world: World, id: string): boolean {
  const listed = world.config.invariants.find((one) => one.id === id);
  const hasBegun =
    (listed !== undefined && !listed.isOnDemand) || world.lastFault?.kind === 'request';
  return hasBegun && isEventual(listed ?? { id }) && isAwaited(world, id);
}

/** The warning replaces a violation of the same event, which has its own report. */
export function stopIfAsked(world: World, actor: number, { id, message, facts }: Warning): void {
  const [code = id] = id.split(':', 1);
  const { stopsAtWarning } = world.config;
  if (stopsAtWarning !== id && stopsAtWarning !== code) return;
  const place = { event: world.eventIndex, at: world.now, node: world.nodeIds[actor] ?? null };
  world.violation = { invariant: WARNING_GROUP + code, ...place, message, facts, key: id };
}
