/**
 * The single definition of "inconclusive": runs without a violation pass only if everything that
 * the scenario asks for happened in at least one of them. Every entry point uses this file.
 */
import { entriesOf, type FaultName } from '../faults/index.ts';
import { faultModelOf, faultOf, liarsIn, mayLie, type Scenario } from '../scenario/index.ts';
import { formatDuration } from '../values/index.ts';
import { faultsIn, requestsText } from './covered.ts';
import { raftReasons } from './raft-inconclusive.ts';
import { countsOf, type Tally } from './tally.ts';

type Check = (scenario: Scenario, tally: Readonly<Tally>) => readonly string[];

/** Lists what the scenario asked for but never happened, each with a likely cause and a fix. */
export function inconclusiveReasons(scenario: Scenario, tally: Readonly<Tally>): string[] {
  const missing = missingRules(scenario);
  if (missing !== null) return [missing];
  if ((tally['runs'] ?? 0) === 0) return ['no run was completed'];
  if (tally['cut'] === tally['runs']) {
    const events = `${scenario.max_events} events (max_events)`;
    return [`every run is cut short after ${events}; give it a shorter duration`];
  }
  const checks = [
    operations,
    clients,
    stateMachine,
    faults,
    faultKinds,
    byzantineNodes,
    rules,
    hangs,
    values,
    raftReasons,
  ];
  return checks.flatMap((check) => check(scenario, tally));
}

const operations: Check = (scenario, tally) => {
  const {
    workload,
    programs,
    duration,
    consistency_requirement: level = 'linearizable',
  } = scenario;
  if (scenario.expect === 'standstill') return [];
  if (scenario.maelstrom !== undefined) {
    return 'conclusive' in tally ? [] : Object.keys(countsOf(tally, 'inconclusive')).slice(0, 1);
  }
  const outcomes = countsOf(tally, 'operation');
  if (programs !== undefined) {
    const isOpen = tally[`open programs/${level}`] === tally['runs'];
    if (Object.keys(outcomes).length === 0 || (!isOpen && 'ok' in outcomes)) return [];
    return [
      `no run recorded operations that can be checked as ${level}; ` +
        'check the host names, and that both writes and reads get a response',
    ];
  }
  if ((workload?.clients ?? 0) === 0 || 'ok' in outcomes) return [];
  const latency = scenario.network_assumptions.latency_ms;
  return [
    `no operation was confirmed in ${formatDuration(duration)} with latency_ms ${latency}; ` +
      'raise the duration or reduce the faults, or write `expect: standstill` if this is intended',
  ];
};

const clients: Check = ({ client }, tally) => {
  if (client === undefined) return [];
  const statuses = countsOf(tally, 'status');
  const hasFetched = Object.keys(statuses).length > 0;
  const hasSuccess = hasFetched
    ? Object.keys(statuses).some((status) => Number(status) < 400)
    : tally['call returned'] !== undefined;
  if (hasSuccess) return [];
  const [error] = Object.keys(countsOf(tally, 'unanswered'));
  const silent = Object.keys(countsOf(tally, 'silent')).join(', ');
  const clues = [
    hasFetched ? requestsText(statuses) : 'no call of client returned',
    ...(error === undefined ? [] : [`most failed with ${error}`]),
    ...(silent === '' ? [] : [`${silent} never listened`]),
  ];
  return [
    `no client request succeeded (${clues.join('; ')}); check the host, port and path, ` +
      'and whether the service needs a setup',
  ];
};

const stateMachine: Check = ({ state_machine: name, cluster_config: cluster, workload }, tally) => {
  if (name === undefined || tally['machine watched'] === undefined) return [];
  if (tally['machine applied'] === undefined) {
    return workload?.clients ? [] : [`${name} got no command; add workload: { clients: 3 }`];
  }
  if (tally['machine changed'] === undefined) {
    return [`no command changed the state of ${name}; apply has to change its argument in place`];
  }
  if (tally['machine compared'] === undefined && cluster.nodes > 1) {
    return [`no two replicas applied the same command of ${name}; raise the duration`];
  }
  const levels = ['history/linearizable', 'history/sequential'];
  return levels
    .filter((id) => tally[`open ${id}`] === tally['runs'])
    .map(
      (id) => `${id} was decided in no run; use fewer clients, and an apply that is deterministic`,
    );
};

const faults: Check = ({ faults: entries, random_faults: random, duration }, tally) => {
  const lasts = formatDuration(duration);
  // Entries with a condition wait for the one before them, so the first is the cause.
  const index = entries.findIndex((_, i) => tally[`entry ${i}`] === undefined);
  const entry = entries[index];
  if (entry !== undefined && tally[`missed ${faultOf(entry).kind}`] !== undefined) {
    return [
      `entry ${index + 1} of faults was never injected: it matched no node. {leader} matches no ` +
        'node before an election ("when: leader elected" waits for one), and a node that is ' +
        'down cannot fail again',
    ];
  }
  if (entry !== undefined) {
    const why =
      entry.when === undefined
        ? `no run reached ${formatDuration(entry.at ?? 0)}; move it earlier`
        : `"when: ${entry.when}" did not become true early enough in ${lasts}; use "at" instead`;
    return [`entry ${index + 1} of faults was never injected: ${why}, or raise the duration`];
  }
  if (random === undefined || Object.keys(faultsIn(tally)).length > 0) return [];
  return [`none of random_faults was injected in ${lasts}; lower "every", or raise the duration`];
};

/** A single run injects only a few faults of its model, so it need not cover every kind. */
const faultKinds: Check = (scenario, tally) => {
  const { runs = 0, searched } = tally;
  if (runs === 1 || (searched === undefined && scenario.drawsFaults !== true)) return [];
  const absent = Object.entries(faultModelOf(scenario) ?? {}).filter(([kind, targets]) => {
    const draft = { kind: kind as FaultName, who: 0, atUs: 1_000_000, forUs: 1_000_000 };
    const entries = entriesOf(draft, targets, targets);
    return entries.some(({ fault }) => tally[`fault ${fault.kind}`] === undefined);
  });
  if (absent.length === 0) return [];
  const kinds = absent.map(([kind]) => kind).join(', ');
  return [
    `no fault of these kinds was injected in ${runs} runs: ${kinds}; allow more runs or more time`,
  ];
};

const hangs: Check = ({ duration }, tally) => {
  const isAlways = (name: string) => tally[name] === tally['runs'];
  const lasts = formatDuration(duration);
  return [
    ...(isAlways('stalled')
      ? [`an operation was pending for most of the ${lasts}: too short to call it a hang`]
      : []),
    ...(isAlways('stopping')
      ? [`a program that received SIGTERM was still within its grace period after ${lasts}`]
      : []),
  ].map((what) => `${what}; raise the duration`);
};

const byzantineNodes: Check = (scenario, tally) => {
  if (!mayLie(scenario.network_assumptions) || tally['lied'] !== undefined) return [];
  const { named, drawn } = liarsIn(scenario);
  const remedy =
    named.length + drawn === 0
      ? `${scenario.cluster_config.nodes} nodes tolerate no Byzantine node; use 4 or more with a ` +
        'failure_tolerance of at least 1, or name one and set beyond_tolerance: true'
      : 'add a `byzantine` entry to faults, raise the duration, or search the scenario';
  return [`the scenario has Byzantine nodes, but none misbehaved: ${remedy}`];
};

const rules: Check = (_, tally) =>
  Object.entries(countsOf(tally, 'open')).flatMap(([id, runs]) => {
    if (runs !== tally['runs']) return [];
    if (id.startsWith('finally/')) {
      return ['finally never ran: no run ended with its faults over and every stand-in up'];
    }
    if (id.startsWith('sometimes/')) {
      return [`${id} was true in no run; allow the faults that lead to it, or allow more runs`];
    }
    return id.startsWith('eventually/')
      ? [`${id} never became true, but had less than a second to do so; raise the duration`]
      : [];
  });

const values: Check = (_, tally) => {
  const read = Object.keys(countsOf(tally, 'read'));
  const unseen = read.filter((name) => tally[`shown ${name}`] === undefined);
  if (unseen.length === 0) return [];
  return [
    `rules read ${unseen.join(', ')}, which no program ever observed; check the spelling and ` +
      'that the program gets as far as its `observe`. ' +
      "For a value that appears only when something is wrong, test `'name' in program`",
  ];
};

/** Describes the test rules that a saved scenario cannot evaluate, or returns null. */
export function missingRules({ test, name }: Scenario): string | null {
  // Earlier versions recorded this in the scenario's name.
  const [, file] =
    /^the programs of (.*) \(its rules are judged by the test only\)$/.exec(name) ?? [];
  if (file !== undefined) return `the rules of ${file} cannot be evaluated here: run that test`;
  if (test === undefined || test.rules.length === 0) return null;
  const rules = test.rules.map((title) => `"${title}"`).join(', ');
  const [what, uses] = test.rules.length === 1 ? ['rule', 'it uses'] : ['rules', 'they use'];
  return (
    `the ${what} ${rules} cannot be evaluated here, because ${uses} variables of ` +
    `${test.file}: run that test`
  );
}
