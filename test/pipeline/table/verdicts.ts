/** The verdict of each subject at each entry point. `cellOf` in results.ts defines the notation. */
import type { EntryName } from './entry-points.ts';
import type { Behaviour } from './sources.ts';
import type { Kind } from './subjects.ts';

/** The verdicts without and with `strict`, or why there can be none. */
type Cell = { readonly lenient: string; readonly strict: string } | { readonly impossible: string };

/** `all` is the cell of each entry point that takes this kind of subject and is not named. */
type Row = { readonly all: Cell } & { readonly [Name in EntryName]?: Cell };

const always = (verdict: string): Cell => ({ lenient: verdict, strict: verdict });
const passed = always('passed');
const failed = (invariant: string): Cell => always(`failed ${invariant}`);
const inconclusive = (gaps: string): Cell => always(`inconclusive ${gaps}`);

/** In a property, only `strict` asks for evidence of a liveness invariant that it does not name. */
const FAULT_NEVER_COMES: Cell = {
  lenient: 'inconclusive fault-condition-unmet',
  strict: 'inconclusive fault-condition-unmet liveness-untested',
};

/** Liveness fails, but the property asks only for safety, for which no run has evidence. */
const NO_LEADER = inconclusive('no-operation-confirmed nothing-decided');

const NO_EARLY_WARNINGS = { impossible: 'the command has only its own checks, and all show harm' };

const TICKETS: Record<Behaviour, Row> = {
  right: { all: passed },
  wrong: { all: failed('tickets/limited') },
  'wrong behind an early warning': {
    all: failed('tickets/limited after tickets/counted'),
    'holds()': failed('tickets/counted'),
  },
  'never making progress': { all: failed('tickets/selling') },
  'never exercised': { all: inconclusive('never-exercised') },
  throwing: { all: failed('protocol/handlers-do-not-throw') },
};

export const verdicts: Record<Kind, Record<Behaviour, Row>> = {
  Raft: {
    right: { all: passed },
    wrong: {
      all: failed('raft/leader-completeness'),
      // The bug needs faults, and the scenario has none.
      run: passed,
      'run --runs': passed,
    },
    'wrong behind an early warning': {
      all: failed('raft/election-safety after raft/lasting-vote'),
      'holds()': failed('raft/lasting-vote'),
    },
    'never making progress': {
      all: failed('raft/liveness'),
      'holds(id)': NO_LEADER,
      scenarios: NO_LEADER,
    },
    'never exercised': {
      all: inconclusive('fault-condition-unmet liveness-untested'),
      'holds()': FAULT_NEVER_COMES,
      'holds(id)': FAULT_NEVER_COMES,
      scenarios: { impossible: 'it generates its own faults' },
    },
    throwing: { all: failed('protocol/handlers-do-not-throw') },
  },
  protocol: TICKETS,
  class: TICKETS,
  program: {
    right: { all: passed },
    wrong: { all: failed('programs/linearizable') },
    'wrong behind an early warning': { all: failed('programs/linearizable after always/saved') },
    'never making progress': { all: inconclusive('no-checkable-operations no-request-succeeded') },
    'never exercised': { all: inconclusive('history-no-read') },
    throwing: { all: failed('programs/no-uncaught-error') },
  },
  service: {
    right: { all: passed },
    wrong: { all: failed('service/no-hang') },
    'wrong behind an early warning': { all: NO_EARLY_WARNINGS },
    'never making progress': { all: inconclusive('no-request-succeeded') },
    'never exercised': { all: inconclusive('behind-login') },
    throwing: { all: failed('service/no-exit') },
  },
  'Maelstrom node': {
    right: { all: passed },
    wrong: { all: failed('maelstrom/echo') },
    'wrong behind an early warning': { all: NO_EARLY_WARNINGS },
    'never making progress': { all: inconclusive('workload-undecided') },
    'never exercised': { all: inconclusive('raft-no-commit raft-no-entry raft-no-leader') },
    throwing: { all: failed('programs/no-uncaught-error') },
  },
};
