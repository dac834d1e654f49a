/** What a run must show before a check counts as tested. */
import { endingIn, isEventual, omitsDecisions, runFact } from '../engine/index.ts';
import type {
  CheckNote,
  Invariant,
  Observation,
  RunFact,
  WithClassDetails,
  World,
} from '../engine/index.ts';
import { isMemberCheck, needsWholePhase } from '../progress/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { catalogue, invariants, RAFT_EARLY_WARNINGS } from '../load/registry/index.ts';
import { isSometimesRule } from './goals.ts';

/** Without `judged` a monitor's deadline is unknown. Less time than this is taken as too little. */
const LEAST_QUIET_US = 5_000_000;

/** The liveness invariants that had too little time, whether or not their monitors say so. */
function lackingPhase(world: World): string[] {
  const lacking = world.config.invariants.filter(
    (one) => needsWholePhase(one) && !hadPhase(world, one),
  );
  return lacking.map(({ id }) => id);
}

function hadPhase(world: World, { id }: Invariant): boolean {
  if (world.violation?.invariant === id) return true;
  if (world.faultsPending > 0) return false;
  const monitor = world.watchers.find((one) => one.id === id)?.monitor;
  if (monitor?.judged !== undefined || monitor?.unjudged !== undefined) return true;
  if (monitor?.atEnd !== undefined) return hasEnded(world);
  return world.now - world.lastFaultAt >= LEAST_QUIET_US;
}

function hasEnded(world: World): boolean {
  return world.nextTime() > (world.config.lastsUs ?? 0);
}

/** What a run of a protocol has left without evidence. */
export function protocolNotes(scenario: Scenario, world: World): CheckNote[] {
  const isOwn = !catalogue.protocols.has(scenario.protocol);
  if (!isOwn && !scenario.strict && scenario.invariants === undefined) return [];
  const open = [...world.unjudged, ...lackingPhase(world)];
  const notes = world.config.invariants.flatMap((invariant): CheckNote[] => {
    const { id } = invariant;
    if (!open.includes(id) || invariant.isOnDemand || isSometimesRule(scenario, id)) return [];
    const isUsers = isOwn && !isBuiltIn(id);
    // Such a check is on only because the code exports it, or shows its fields.
    const isRequired = isOwn && scenario.strict === true && id.startsWith('consensus/');
    if (!isEventual(invariant)) return isUsers || isRequired ? [lacks(id, 'subject')] : [];
    const isAsked = scenario.strict === true || scenario.invariants?.includes(id) === true;
    const isBlocked = isOwn && scenario.faults.length > 0 && world.faultsPending > 0;
    return isUsers || isAsked || isBlocked || needsWholePhase(invariant)
      ? [lacks(id, 'quiet-phase')]
      : [];
  });
  for (const id of endingIn(world)) if (!hasEnded(world)) notes.push(lacks(id, 'end'));
  return notes;
}

function lacks(invariant: string, cause: 'subject' | 'quiet-phase' | 'end'): CheckNote {
  return { invariant, outcome: 'lacks', cause };
}

/** Many built-in invariants are about a feature or a field that a subject need not have. */
export function isBuiltIn(id: string): boolean {
  builtInIds ??= new Set([
    ...invariants().map(({ invariant }) => invariant.id),
    ...RAFT_EARLY_WARNINGS,
    'raft/confirmed-write-committed',
  ]);
  return builtInIds.has(id) || isMemberCheck(id) || /^(?:state-machine|consensus)\//.test(id);
}

let builtInIds: ReadonlySet<string> | undefined;

function observationsIn({ correctNodes, protocol }: World): Observation[] {
  return correctNodes.flatMap(({ state }) => (state === null ? [] : protocol.observe(state)));
}

/** How far a run has got. It has not tested a buffer or a threshold beyond that position. */
export function positionFacts(world: World): RunFact[] {
  const highest = Math.max(0, ...observationsIn(world).map(({ decided }) => decided));
  return highest > 0 ? [runFact('decided-up-to', highest)] : [];
}

/** Nodes that decide nothing never disagree. Without a log, an election may be all that they do. */
export function decisionFacts({ protocol }: Scenario, world: World): RunFact[] {
  if (catalogue.protocols.has(protocol)) return [];
  const seen = observationsIn(world);
  const showsOne = seen.some(({ decided, leads, log }) => decided > 0 || (leads && log === null));
  if (showsOne || world.hasDeciderStopped === true) return ['has-decision'];
  if (seen.every(omitsDecisions)) return [];
  // A class has no field `decided`. If it shows only a quorum, it may be a register such as ABD.
  const { isClass, decidedAtStart } = world.protocol as WithClassDetails & World['protocol'];
  if (isClass === true && decidedAtStart === undefined) return [];
  const shouldDecide = seen.some(({ log, quorum }) => log !== null || quorum !== undefined);
  return shouldDecide ? ['no-decision'] : [];
}
