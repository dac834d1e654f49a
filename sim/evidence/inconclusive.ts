/**
 * The single definition of "inconclusive": runs without a violation pass only if everything that
 * the scenario asks for happened in at least one of them.
 */
import { countsOf, hasFact, namesIn, recordsIn, type Tally } from '../engine/index.ts';
import { featuresOf, runFeatures } from './features.ts';
import { isSometimesRule } from './goals.ts';
import { knownReasons } from './known.ts';
import {
  faultOf,
  hasOnlyOutages,
  hostNames,
  liarsIn,
  mayLie,
  type Scenario,
} from '../scenario/index.ts';
import { requestsText } from './covered.ts';
import { faultsIn } from './injected.ts';
import { runsByCheck, untestedIn } from './outcomes.ts';
import { raftReasons } from './raft-inconclusive.ts';
import { described, reason, type Reason } from '../reasons/index.ts';
import { namedReasons, requirementReasons, serviceReasons } from './untested.ts';
import { neverObserved } from './warnings.ts';

type Check = (scenario: Scenario, tally: Readonly<Tally>) => readonly Reason[];

/** Lists what the scenario asked for but never happened, each with a likely cause and a fix. */
export function inconclusiveReasons(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const missing = missingRules(scenario);
  if (missing !== null) return [missing];
  if (tally.cut === tally.runs) return [reason('max-events', { events: scenario.max_events })];
  const names = misreadFields(tally);
  if (names.length > 0) return [reason('value-read-of-list', { names })];
  const ofKnown = knownReasons(scenario, tally);
  if (ofKnown.length > 0) return ofKnown;
  const [failure] = namesIn(tally, 'stopped-without-faults');
  if (failure !== undefined) return [reason('stops-without-faults', { failure })];
  const checks = [
    operations,
    unjudgedHistories,
    clients,
    lateServers,
    serviceReasons,
    stateMachine,
    faults,
    byzantineNodes,
    rules,
    hangs,
    values,
    raftReasons,
  ];
  const reasons = checks.flatMap((check) => check(scenario, tally));
  // Any other reason also says why a named invariant is untested.
  if (reasons.length > 0) return reasons;
  return [...namedReasons(scenario, tally), ...requirementReasons(scenario, tally)];
}

const unjudgedHistories: Check = ({ consistency_requirement: level, programs }, tally) => {
  // Such a read has lost data or has failed, and only the user knows which.
  if (tally['read-in-doubt']) return [reason('history-read-without-value', {})];
  const isEmpty = level && programs && namesIn(tally, 'operation').length === 0;
  return isEmpty ? [reason('requirement-no-operations', { level })] : [];
};

const operations: Check = (scenario, tally) => {
  const {
    workload,
    programs,
    duration,
    consistency_requirement: level = 'linearizable',
  } = scenario;
  if (scenario.expect === 'standstill' || scenario.default_clients === true) return [];
  const unanswered = adapterReasons(tally);
  if (unanswered.length > 0) return unanswered;
  // A workload that judges its own runs, as Maelstrom's do, has the last word.
  if (tally.conclusive) return [];
  const [why] = namesIn(tally, 'inconclusive');
  if (why !== undefined) return [described('workload-undecided', why)];
  const outcomes = countsOf(tally, 'operation');
  if (programs !== undefined) {
    const isOpen = untestedIn(tally).includes(`programs/${level}`);
    if (Object.keys(outcomes).length === 0 || (!isOpen && 'ok' in outcomes)) return [];
    return [reason('no-checkable-operations', { level })];
  }
  if ((workload?.clients ?? 0) === 0 || 'ok' in outcomes) return [];
  const latency = String(scenario.network_assumptions.latency_ms);
  const data = { durationMs: duration / 1000, latency };
  return [reason('no-operation-confirmed', data, featuresOf(scenario, tally))];
};

/** The adapter may be at fault in these cases, so they are no violation. */
function adapterReasons(tally: Readonly<Tally>): Reason[] {
  const messages = new Map<string, string>();
  for (const { type, error } of recordsIn(tally, 'request-failed')) {
    if (hasFact(tally, 'request-succeeded', type) || messages.has(type)) continue;
    const remedy = 'correct the adapter, or raise the timeout or the duration';
    messages.set(type, `no ${type} request succeeded: ${error}; ${remedy}`);
  }
  const unfinished = namesIn(tally, 'reads-unfinished')
    .slice(0, 1)
    .map((why) => `the final reads did not end: ${why}`);
  return [...messages.values(), ...unfinished].map((text) => described('workload-undecided', text));
}

const clients: Check = (scenario, tally) => {
  if (scenario.client === undefined) return [];
  const statuses = countsOf(tally, 'status');
  const hasFetched = Object.keys(statuses).length > 0;
  const hasSuccess = hasFetched
    ? Object.keys(statuses).some((status) => Number(status) < 400)
    : tally['client-returned'] !== undefined;
  if (hasSuccess) return [];
  const [error] = namesIn(tally, 'unanswered');
  const silent = namesIn(tally, 'silent').join(', ');
  const clues = [
    hasFetched ? requestsText(statuses) : 'no call of client returned',
    ...(error === undefined ? [] : [`most failed with ${error}`]),
    ...(silent === '' ? [] : [`${silent} never listened`]),
  ];
  return [reason('no-request-succeeded', { clues: clues.join('; ') }, featuresOf(scenario, tally))];
};

const lateServers: Check = (_, tally) =>
  recordsIn(tally, 'listens-late')
    .filter(({ count }) => count === tally.runs)
    .map(({ program, port }) => reason('late-server', { program, port }));

const stateMachine: Check = (scenario, tally) => {
  const { state_machine: machine, cluster_config, workload, default_clients: isDefault } = scenario;
  if (machine === undefined || tally['machine-watched'] === undefined) return [];
  if (tally['machine-applied'] === undefined) {
    return workload?.clients && !isDefault ? [] : [reason('no-command', { machine })];
  }
  if (tally['machine-changed'] === undefined) return [reason('state-unchanged', { machine })];
  if (tally['machine-compared'] === undefined && cluster_config.nodes > 1) {
    return [reason('replicas-not-compared', { machine }, featuresOf(scenario, tally))];
  }
  return ['history/linearizable', 'history/sequential']
    .filter((id) => untestedIn(tally).includes(id))
    .map((invariant) => reason('history-undecided', { invariant }, featuresOf(scenario, tally)));
};

const faults: Check = (scenario, tally) => {
  // The user did not write these faults, so a short search that lacks them only warns.
  if (hasOnlyOutages(scenario)) return [];
  const { faults: entries, random_faults: random, duration } = scenario;
  const durationMs = duration / 1000;
  // Entries with a condition wait for the one before them, so the first is the cause.
  const index = entries.findIndex((_, i) => !hasFact(tally, 'entry', i));
  const [missing, entry] = [entries[index], index + 1];
  if (missing === undefined) {
    const isMet = !random?.kinds.length || Object.keys(faultsIn(tally)).length > 0;
    return isMet ? [] : [reason('no-random-fault', { durationMs }, featuresOf(scenario, tally))];
  }
  const { when, at = 0 } = missing;
  const fault = faultOf(missing);
  const features = {
    ...featuresOf(scenario, tally),
    entryNamesLeader: JSON.stringify(fault).includes('{leader}'),
    entryHasCondition: when !== undefined,
    entryAfterEnd: at >= duration || scenario.after_schedule === 'stop',
  };
  if (hasFact(tally, 'missed', fault.kind)) {
    // Its node exists, and `fault-hit-nothing` says what it lacks.
    if (fault.kind === 'error-reply') return [];
    return [reason('fault-matched-no-node', { entry }, features)];
  }
  if (when === undefined) return [reason('fault-too-late', { entry, atMs: at / 1000 }, features)];
  return [reason('fault-condition-unmet', { entry, when, durationMs }, features)];
};

const hangs: Check = (scenario, tally) => {
  const { runs, stalled, stopping } = tally;
  const data = { durationMs: scenario.duration / 1000 };
  return [
    ...(stalled === runs ? [reason('operation-pending', data, featuresOf(scenario, tally))] : []),
    ...(stopping === runs ? [reason('still-stopping', data, featuresOf(scenario, tally))] : []),
  ];
};

const byzantineNodes: Check = (scenario, tally) => {
  if (!mayLie(scenario.network_assumptions) || tally.lied !== undefined) return [];
  const { named, drawn } = liarsIn(scenario);
  const hosts = scenario.programs && hostNames(scenario.programs);
  if (hosts !== undefined && named.some((name) => !hosts.includes(name))) {
    return [reason('byzantine-not-a-host', { names: named, hosts })];
  }
  const features = featuresOf(scenario, tally);
  if (named.length + drawn > 0) return [reason('no-byzantine-fault', {}, features)];
  return [reason('no-byzantine-tolerance', { nodes: scenario.cluster_config.nodes }, features)];
};

const rules: Check = (scenario, tally) =>
  untestedIn(tally).flatMap((invariant) => {
    if (isSometimesRule(scenario, invariant)) return [];
    const [kind] = invariant.split('/');
    if (kind === 'finally') return [reason('finally-never-ran', {}, featuresOf(scenario, tally))];
    if (kind === 'sometimes') {
      return [reason('sometimes-never-true', { invariant }, runFeatures(tally))];
    }
    if (runsByCheck(tally, 'lacks', 'quorum')[invariant] === tally.runs) {
      const message = `${invariant} is untested: no quorum runs at the end; restart nodes`;
      return [described('eventually-had-no-time', message, { invariant })];
    }
    if (kind !== 'eventually') return [];
    return [reason('eventually-had-no-time', { invariant }, featuresOf(scenario, tally))];
  });

/** The fields that rules read of a program's list. Such rules say nothing about the program. */
function misreadFields(tally: Readonly<Tally>): string[] {
  const read = namesIn(tally, 'field-of-list').filter((one) =>
    hasFact(tally, 'field-observed', one),
  );
  return [...new Set([...read, ...namesIn(tally, 'field-misread')])];
}

const values: Check = (_, tally) => {
  const unseen = neverObserved(tally).filter((name) => !hasFact(tally, 'field-in-code', name));
  if (unseen.length === 0) return [];
  const missing = reason('value-never-observed', { names: unseen });
  const real = namesIn(tally, 'field-observed').join(', ');
  return [{ ...missing, message: missing.message + (real && `. The fields are ${real}`) }];
};

/** Describes the test rules that a saved scenario cannot evaluate, or returns null. */
export function missingRules({ test, name }: Scenario): Reason | null {
  // Earlier versions recorded this in the scenario's name.
  const [, file] =
    /^the programs of (.*) \(its rules are judged by the test only\)$/.exec(name) ?? [];
  if (file !== undefined) {
    return described(
      'rules-in-test',
      `the rules of ${file} cannot be evaluated here: run that test`,
      { file },
    );
  }
  if (test === undefined || test.rules.length === 0) return null;
  if (test.rules.join() === 'finally') {
    return described('rules-in-test', `only ${test.file} can call finally: run that test`, {
      ...test,
    });
  }
  const rules = test.rules.map((title) => `"${title}"`).join(', ');
  const [what, uses] = test.rules.length === 1 ? ['rule', 'it uses'] : ['rules', 'they use'];
  const why = `the ${what} ${rules} cannot be evaluated here, because ${uses} variables of`;
  return described('rules-in-test', `${why} ${test.file}: run that test`, { ...test });
}
