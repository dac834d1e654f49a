/** What a pass did not test, although the test may well be right as it is. */
import { hasFact, namesIn, NODE_DOWN, recordsIn } from '../engine/index.ts';
import { CHECK_CUT, ENDED_EARLY, IDLE_LAG, STALL_EXCUSED } from '../engine/index.ts';
import { QUORUM_UNSTATED, TIMEOUT_UNSTATED, type Tally } from '../engine/index.ts';
import { IDLE_PROGRESS, isMemberCheck, PROGRESS, PROGRESS_AFTER_LIES } from '../progress/index.ts';
import { namedKindsOf, type Scenario } from '../scenario/index.ts';
import { askedChecks, askedDecision, askedFor, askedUnlessUnlucky, type Asked } from './asked.ts';
import { fewDecisionsGaps } from './class-activity.ts';
import { backlogWarnings } from './backlog.ts';
import { blindCheckGaps } from './blind-checks.ts';
import { hitsIn } from './injected.ts';
import { idleFaultWarnings } from './idle-faults.ts';
import { featuresOf, featuresWithChecks } from './features.ts';
import { outageExitWarnings } from './outage-exits.ts';
import { unexplainedErrors } from './excused.ts';
import { catalogue } from '../load/registry/index.ts';
import { lieWarnings } from './lies.ts';
import { inEveryRun, runsByCheck, untestedIn } from './outcomes.ts';
import { lockWarnings } from './locks.ts';
import { checksEndedEarly, earlyExits, failedRequests, unsavedEdits } from './program-gaps.ts';
import { progressWarnings } from './progress.ts';
import { electionWarnings, raftReasons } from './raft-inconclusive.ts';
import { reason, rowOf, type Reason } from '../reasons/index.ts';
import { slipGaps } from './slips.ts';
import { slowPackageWarnings } from './slow-packages.ts';
import { suspiciousSteps, unexplainedSteps } from './suspicious-steps.ts';
import { undecidedWarnings } from './undecided.ts';
import { namedGaps } from './untested.ts';
import { unmetNeeds, unusedSettings } from './unused-settings.ts';
import { vacuousWarnings } from './vacuous.ts';

/** The warnings that are about one invariant. The run of each ends with a violation of that one. */
export const OF_CHECKS: readonly string[] = [
  NODE_DOWN,
  ENDED_EARLY,
  STALL_EXCUSED,
  CHECK_CUT,
  IDLE_LAG,
  QUORUM_UNSTATED,
  TIMEOUT_UNSTATED,
];

/** The id of the engine's `Warning`. Null if the reason is about no step of the code under test. */
export function warningIdOf({ code, data }: Reason): string | null {
  if (OF_CHECKS.includes(code)) return `${code}: ${String(data['invariant'])}`;
  if (code === 'stop-unexplained') return `${code}: ${String(data['error'])}`;
  if (code !== 'unhandled-exception') return rowOf(code).isAboutStep ? code : null;
  return `${code}: ${String(data['program'])} ${String(data['exception'])}`;
}

export function warningsOf(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const names = neverObserved(tally).filter((name) => hasFact(tally, 'field-in-code', name));
  const [problem] = namesIn(tally, 'unfit');
  const unread = namesIn(tally, 'report-unread');
  return [
    ...unusedSettings(scenario, tally),
    ...unmetNeeds(scenario, tally),
    ...boundsWarnings(scenario, tally),
    ...Object.keys(runsByCheck(tally, 'dropped', 'node-down')).map((invariant) =>
      reason(NODE_DOWN, { invariant }),
    ),
    ...namedGaps(scenario, tally),
    ...progressWarnings(tally),
    ...undecidedWarnings(scenario, tally),
    ...slipGaps(tally),
    ...reconnectWarnings(scenario, tally),
    ...unsavedEdits(scenario, tally),
    ...(tally['orders-differ'] ? [reason('order-unstated', {})] : []),
    ...earlyExits(scenario, tally),
    ...failedRequests(tally),
    ...idleFaultWarnings(scenario, tally),
    ...(names.length === 0 ? [] : [reason('value-only-in-code', { names })]),
    ...(problem === undefined ? [] : [reason('raft-other-shape', { problem })]),
    ...(tally['raft-term-lost'] ? [reason('raft-term-lost', {})] : []),
    ...suspiciousSteps(tally),
    ...unexplainedSteps(tally),
    ...recordsIn(tally, 'fields-unfit')
      .filter((one, i, all) => all.findIndex(({ invariant }) => invariant === one.invariant) === i)
      .map(({ invariant, problem }) => reason('fields-unfit', { invariant, problem })),
    ...excusedVotes(scenario, tally),
    ...recordsIn(tally, 'voting-unconfirmed')
      .slice(0, 1)
      .map(({ rule, condition }) => reason('voting-unconfirmed', { rule, condition })),
    ...lockWarnings(tally),
    ...outageExitWarnings(tally),
    ...recordsIn(tally, 'no-traps').map(({ file, why }) => reason('no-traps', { file, why })),
    ...raftReasons(scenario, tally, { isOptional: true }),
    ...electionWarnings(scenario, tally),
    ...(unread.length === 0 ? [] : [reason('report-unread', { programs: unread })]),
    ...unexplainedErrors(tally),
    ...recordsIn(tally, 'symbol-differs').map(({ values, field }) =>
      reason('symbol-not-compared', { values, field }),
    ),
    ...lieWarnings(scenario, tally),
    ...(tally['unanswered-after-fault'] && !tally['answered-after-fault']
      ? [reason('unanswered-after-fault', {})]
      : []),
    ...backlogWarnings(tally),
    ...blindCheckGaps(tally),
    ...slowPackageWarnings(tally),
    ...undecidedRestarts(scenario, tally),
    ...checksEndedEarly(scenario, tally),
    ...(scenario.expect === 'standstill'
      ? []
      : [...historyGaps(scenario, tally), ...protocolGaps(scenario, tally)]),
  ];
}

function excusedVotes(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const runs = runsByCheck(tally, 'dropped', 'excused')['consensus/voting'];
  if (runs === undefined) return [];
  return [reason('voting-excused', { runs }, featuresOf(scenario, tally))];
}

/** A search has gone on with each such run, and has seen the node come back. */
function undecidedRestarts(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const nodes = namesIn(tally, 'restart-pending');
  const isUntested =
    tally.searched === undefined && untestedIn(tally).includes('programs/comes-back');
  if (!isUntested || nodes.length === 0) return [];
  return [reason('restart-undecided', { nodes }, featuresOf(scenario, tally))];
}

/** Unlike other warnings, these also belong to a result with a violation. */
export function refusalWarnings(scenario: Scenario | undefined, tally: Readonly<Tally>): Reason[] {
  const programs = scenario?.programs !== undefined;
  const calls = namesIn(tally, 'call-refused');
  return [
    ...(calls.length === 0 ? [] : [reason('calls-refused', { calls })]),
    // A class has no check that it could skip to accept a harmless hook.
    ...namesIn(tally, 'hook-ignored').map((hook) =>
      reason('loader-hook-ignored', { hook, ...askedFor(programs ? [hook] : []) }, { programs }),
    ),
    ...namesIn(tally, 'unconfirmed').map((doubt) => reason('unconfirmed', { doubt })),
  ];
}

function reconnectWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const { runs = 0, searched } = tally;
  if (searched === undefined || !tally['no-reconnect'] || tally['has-reconnect']) return [];
  const isNamed = namedKindsOf(scenario.allowed_faults ?? []).includes('break');
  const data = { runs, ...askedFor(isNamed ? ['break'] : []) };
  return [reason('no-reconnect', data, featuresOf(scenario, tally))];
}

function boundsWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const { faults, schedule } = scenario;
  const warnings: Reason[] = [];
  const invariants = Object.keys(runsByCheck(tally, 'dropped', 'beyond-bounds'));
  if (invariants.length > 0) {
    const features = featuresWithChecks(scenario, tally, invariants);
    warnings.push(reason('violated-beyond-bounds', { invariants }, features));
  }
  const bounds = namesIn(tally, 'bound-refused');
  // It is the purpose of the bounds to refuse the faults that a search draws.
  const isWritten = tally.searched === undefined && faults.length + schedule.length > 0;
  if (isWritten && bounds.length > 0) warnings.push(reason('fault-beyond-bounds', { bounds }));
  return warnings;
}

function historyGaps(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  if (scenario.default_clients === true) {
    if (hasFact(tally, 'operation', 'ok')) return [];
    const data = { durationMs: scenario.duration / 1000 };
    return [reason('default-clients-unserved', data, featuresOf(scenario, tally))];
  }
  // A scenario of a built-in protocol may only show its writes.
  const isTest = scenario.strict === true || !catalogue.protocols.has(scenario.protocol);
  if (!isTest) return [];
  const hasRead = tally['has-read'] || tally['has-read-after-fault'];
  const features = featuresOf(scenario, tally);
  // A program records its operations in order to have them checked.
  const expectsReads = features.generatedReads || features.programs;
  const asked = askedReads(scenario, expectsReads && !tally['has-unchecked-read']);
  if (tally['has-history'] && !hasRead) return [reason('history-no-read', { ...asked }, features)];
  if (tally['no-read-of-write'] && !tally['has-read-of-write']) {
    return [reason('history-writes-unread', { ...asked }, features)];
  }
  if (!hasRead || tally['has-read-after-fault']) return [];
  const hasFaults = Object.keys(hitsIn(tally)).some((kind) => kind !== 'lie');
  const data = features.programs ? askedUnlessUnlucky(tally, ['faults']) : {};
  return hasFaults ? [reason('history-no-read-after-fault', { ...data }, features)] : [];
}

/** Without reads that it can check, the default check of a history only lacks a subject. */
function askedReads(scenario: Scenario, hasReads: boolean): Asked {
  if (catalogue.protocols.has(scenario.protocol)) return {};
  const isRequired = scenario.consistency_requirement !== undefined;
  return askedFor(hasReads || isRequired ? ['workload'] : []);
}

function livenessUntested(
  invariants: string[],
  scenario: Scenario,
  tally: Readonly<Tally>,
): Reason {
  const data = { invariants, ...askedChecks(scenario, invariants) };
  const gap = reason('liveness-untested', data, featuresWithChecks(scenario, tally, invariants));
  if (!tally.lied || !tally['class-decided']) return gap;
  if (invariants.includes(PROGRESS_AFTER_LIES)) return gap;
  const remedy = `with lies, only ${PROGRESS_AFTER_LIES} checks the progress of a class`;
  return { ...gap, message: `${gap.message}; ${remedy}` };
}

function protocolGaps(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const alwaysLacking = (what: 'quiet-phase' | 'subject' | 'end'): string[] =>
    inEveryRun(tally, runsByCheck(tally, 'lacks', what));
  const about = (invariants: string[]) => ({ invariants, ...askedChecks(scenario, invariants) });
  const gaps = vacuousWarnings(scenario, tally);
  // Only a search sends the commands of these checks.
  const isOwed = (id: string): boolean =>
    tally.searched !== undefined ||
    scenario.invariants?.includes(id) === true ||
    !(isMemberCheck(id) || [IDLE_PROGRESS, PROGRESS].includes(id));
  const withoutPhase = alwaysLacking('quiet-phase').filter(isOwed);
  if (withoutPhase.length > 0) gaps.push(livenessUntested(withoutPhase, scenario, tally));
  const unexercised = alwaysLacking('subject');
  if (unexercised.length > 0) {
    const loneDecisions = unexercised.every((id) => hasFact(tally, 'decided-alone', id));
    const features = { ...featuresWithChecks(scenario, tally, unexercised), loneDecisions };
    gaps.push(reason('never-exercised', about(unexercised), features));
  }
  const unended = alwaysLacking('end').filter((id) => !withoutPhase.includes(id));
  if (unended.length > 0 && tally.searched !== undefined) {
    gaps.push(
      reason('end-unreached', about(unended), featuresWithChecks(scenario, tally, unended)),
    );
  }
  // Raft's own reasons say more.
  const ofRaft = [
    ...raftReasons(scenario, tally),
    ...raftReasons(scenario, tally, { isOptional: true }),
    ...electionWarnings(scenario, tally),
  ];
  if (tally['no-decision'] && !tally['has-decision'] && ofRaft.length === 0) {
    const asked = askedDecision(scenario, []);
    gaps.push(
      reason('nothing-decided', { ...asked }, { ...featuresOf(scenario, tally), ownCode: true }),
    );
  }
  return [...gaps, ...fewDecisionsGaps(scenario, tally)];
}

/** The `program.field` names that rules read and that no run had. */
export function neverObserved(tally: Readonly<Tally>): string[] {
  return namesIn(tally, 'read').filter((name) => !hasFact(tally, 'field-observed', name));
}
