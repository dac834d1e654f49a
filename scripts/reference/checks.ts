/** The checks that `schism list invariants` lacks, because no built-in protocol has them. */
import { recordedHistory } from '../../invariants/history/of-programs.ts';
import { agreement, anyRaft, locks, sameData } from '../../invariants/index.ts';
import { oneVote, termination, voting } from '../../invariants/index.ts';
import { coreInvariants } from '../../sim/compiled/invariants.ts';
import { handlersDoNotThrow, type Invariant } from '../../sim/engine/index.ts';
import { WARNING_GROUP } from '../../sim/engine/warnings.ts';
import {
  clusterDecides,
  decidesAfterLies,
  everyMemberDecides,
} from '../../sim/progress/members/monitor.ts';
import { plainInvariants } from '../../sim/rules/index.ts';
import { deterministic, ruleInvariant } from '../../sim/load/registry/state-machine/invariants.ts';
import { confirmedWriteCommitted } from '../../sim/classes/confirmed-writes.ts';
import { noMisuse, noUncaughtError } from '../../sim/programs/cluster/checks/built-in.ts';
import { comesBack } from '../../sim/programs/cluster/checks/comes-back.ts';
import { noUnhandledException } from '../../sim/programs/cluster/checks/exceptions.ts';
import { operationsEnd, stopsInTime } from '../../sim/programs/cluster/checks/hangs.ts';
import { writesAreValid } from '../../sim/programs/cluster/checks/refusals.ts';
import { always, eventually, sometimes } from '../../sim/programs/cluster/checks/rules.ts';
import { serviceChecks } from '../../sim/programs/cluster/checks/service/checks.ts';
import { DATA_CHECKS } from '../../sim/programs/cluster/checks/service/data.ts';
import { reportsAreRead } from '../../sim/programs/cluster/checks/unread-reports.ts';
import { finallyPasses } from '../../sim/programs/cluster/phases/final-check.ts';
import { nothingRefused } from '../../sim/programs/cluster/refused-calls.ts';
import { noCrash } from '../../sim/programs/cluster/servers/exits.ts';
import { invariantsOf } from '../../sim/programs/maelstrom/adapter/invariants.ts';
import { kinds } from '../../sim/programs/maelstrom/adapter/kinds.ts';
import type { Test } from '../../sim/programs/maelstrom/adapter/test.ts';
import { writesResume } from '../../sim/programs/maelstrom/adapter/writes-resume.ts';
import { invariantsFor } from '../../sim/programs/maelstrom/invariants.ts';
import { workloads } from '../../sim/programs/maelstrom/workloads/index.ts';
import { replicasConverge } from '../../sim/programs/replicas/invariant.ts';
import { plainIds, SERVICE_CHECKS, type MaelstromConfig } from '../../sim/scenario/index.ts';
import { byText, quoted, table } from './markdown.ts';

type Check = Pick<Invariant, 'id' | 'title'>;

const OF_PROGRAMS: readonly Check[] = [
  comesBack,
  finallyPasses,
  noCrash,
  noMisuse,
  nothingRefused,
  noUncaughtError,
  noUnhandledException,
  operationsEnd,
  recordedHistory('linearizable'),
  reportsAreRead,
  stopsInTime,
  writesAreValid,
];

const holds = (): boolean => true;

export function checks(): string {
  const raft = anyRaft(true);
  return [
    'A report names a check by its id, and so do `skip` and ' +
      '[`known`](../saved-failures.md#known-failures). ' +
      '[Names](names.md#invariants) has those of the built-in protocols and of their histories.',
    section('Programs', OF_PROGRAMS),
    'Another consistency level gives its name to the check of the history, ' +
      `as in ${quoted([recordedHistory('sequential').id])}.`,
    section('HTTP services', ofServices()),
    section('Workloads over an adapter', ofAdapters()),
    section('Maelstrom nodes', ofMaelstrom()),
    section('Your Raft', [...raft.invariants, ...raft.unpromised, confirmedWriteCommitted]),
    section('Your protocol, class or state machine', ofProtocols()),
    section('WebAssembly', coreInvariants),
    '## Your rules',
    ownRules(),
    '## Warnings',
    `${quoted([`${WARNING_GROUP}CODE`])} is the id in a run that stops at a warning. ` +
      '[Codes](codes.md) lists them.',
  ].join('\n\n');
}

function section(heading: string, some: readonly Check[]): string {
  const titles = new Map(some.map(({ id, title }) => [id, title]));
  const rows = [...titles]
    .toSorted(([a], [b]) => byText(a, b))
    .map(([id, title]) => [quoted([id]), title]);
  return `## ${heading}\n\n${table(['id', 'what must hold'], rows)}`;
}

function ofServices(): Check[] {
  const ofData = DATA_CHECKS.map(([, name, title]) => ({ id: `service/${name}`, title }));
  return [...serviceChecks(SERVICE_CHECKS), ...ofData];
}

function ofAdapters(): Check[] {
  // No monitor is created, so the rest of a test is not needed.
  const tests = Object.entries(kinds).map(
    ([name, kind]) => ({ config: { kind: name }, kind }) as Test,
  );
  return [...tests.flatMap(invariantsOf), writesResume, replicasConverge];
}

function ofMaelstrom(): Check[] {
  return Object.keys(workloads).flatMap((workload) =>
    invariantsFor({ workload, availability: 1 } as MaelstromConfig),
  );
}

function ofProtocols(): Check[] {
  return [
    agreement(() => []),
    termination(holds, { needsOnlyQuorum: true }),
    voting,
    oneVote,
    locks,
    sameData,
    everyMemberDecides,
    clusterDecides,
    decidesAfterLies,
    handlersDoNotThrow,
    deterministic,
  ];
}

function ownRules(): string {
  const title = 'No debt';
  const rules = { [title]: holds };
  const byPlace = {
    '`always`': always(rules, []),
    '`eventually`': eventually(rules, []),
    '`sometimes`': sometimes(rules, []),
    'the `invariants` of a protocol or class':
      plainInvariants('a module', rules, plainIds('nodes', [title])) ?? [],
    'the `invariants` of a state machine': [
      ruleInvariant(title, holds, null, plainIds('state-machine', [title])),
    ],
  };
  const rows = Object.entries(byPlace).flatMap(([place, made]) =>
    made.map(({ id }) => [quoted([id]), place]),
  );
  return [
    `The id of a rule comes from its title. For example, "${title}" gets one of these:`,
    table(['id', 'if the rule is in'], rows),
  ].join('\n\n');
}
