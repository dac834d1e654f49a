/** The codes about workloads and their histories. */
import {
  FEWER_CLIENTS,
  FEWER_FAULTS,
  LESS_LOSS,
  LONGER_RUN,
  STANDSTILL,
  TIME_TO_DECIDE,
} from '../remedies.ts';
import type { Row } from '../row.ts';

export const workloadRows = {
  'no-checkable-operations': {
    message: [
      'no run recorded operations that can be checked as {level};',
      'check the host names, and that both writes and reads get a response',
    ],
    grade: 'untested',
  },
  'no-operation-confirmed': {
    message: [
      {
        text: 'no operation was confirmed in {durationMs} with latency_ms {latency}',
        instead: { stopAfterSchedule: 'no operation was confirmed before the schedule ended' },
      },
    ],
    remedies: [
      { text: 'add steps to the schedule', with: ['stopAfterSchedule'] },
      TIME_TO_DECIDE,
      FEWER_FAULTS,
      LESS_LOSS,
      STANDSTILL,
    ],
    grade: 'untested',
    mayBeBadLuck: true,
    needsLog: true,
    variesByRun: true,
  },
  'workload-backlog': {
    message: [
      'operations arrived faster than the clients finished them, and the last ones waited',
      '{waitedMs} to begin; raise workload.clients, or lower per_second',
    ],
    grade: 'note',
  },
  'queue-not-shared': {
    message: [
      'operations waited for their own client while others were idle, which adds to the latency;',
      'add `queue: shared` to workload.arrivals',
    ],
    grade: 'note',
  },
  'no-command': {
    message: ['{machine} got no command;', 'add workload: { clients: 3 }'],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'state-unchanged': {
    message: [
      'no command changed the state of {machine};',
      'apply has to change its argument in place',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'replicas-not-compared': {
    message: ['no two replicas applied the same command of {machine}'],
    remedies: [LONGER_RUN, FEWER_FAULTS],
    grade: 'untested',
    mayBeBadLuck: true,
    variesByRun: true,
  },
  'history-undecided': {
    message: ['the check of {invariant} reached no result in any run'],
    remedies: [FEWER_CLIENTS, 'make `apply` deterministic'],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'history-no-read': {
    message: ['no run had a history with a confirmed read that could be checked'],
    remedies: [
      { text: 'let a client read what it has written', without: ['generatedReads'] },
      'check that reads get an answer',
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
    needsLog: true,
  },
  'history-no-read-after-fault': {
    message: ['no run had a confirmed read after its last fault, so a lost write would not show'],
    remedies: [
      {
        text: 'let a client read after the faults have ended',
        instead: { generatedReads: 'end the faults while the clients still work' },
      },
      'check that the service recovers',
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'history-writes-unread': {
    message: [
      'writes were confirmed, but no read returned one, so a store that keeps nothing would pass',
    ],
    remedies: [
      'check that writes are stored',
      { text: 'let a client read the same keys later', without: ['generatedReads'] },
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
    needsLog: true,
  },
  'no-reconnect': {
    message: ['no replica reconnected with unsaved edits in {runs} runs'],
    remedies: [
      {
        text: 'allow the fault `break` for the replicas',
        instead: { breakFault: 'allow more runs' },
      },
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
  },
  'no-saved': {
    message: [
      'the adapter has no saved(), so an edit whose replica has left may vanish;',
      'add it if the library can say that edits are safe',
    ],
    grade: 'note',
  },
  'order-unstated': {
    message: [
      'the replicas had the same elements in different orders;',
      'give the workload `ordered: true` if their order matters, and otherwise `ordered: false`',
    ],
    grade: 'untested',
  },
  'operation-pending': {
    message: [
      'an operation was pending for most of the {durationMs}:',
      'the run was too short to call it a hang',
    ],
    remedies: [LONGER_RUN],
    grade: 'untested',
    variesByRun: true,
  },
  'workload-undecided': {
    meaning: [
      'A workload has no history that can be checked, or one of its operations never succeeded.',
      'Correct the reply or the adapter that the message names, or make the runs longer.',
    ],
    grade: 'untested',
    needsLog: true,
  },
} as const satisfies Record<string, Row>;
