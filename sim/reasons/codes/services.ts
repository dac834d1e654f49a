/** The codes about services, their requests and their stores. */
import { LONGER_RUN, MORE_RUNS } from '../remedies.ts';
import type { Row } from '../row.ts';

export const serviceRows = {
  'no-request-succeeded': {
    message: [
      'no client request succeeded ({clues});',
      'check the host, port and path,',
      {
        text: 'and whether the service needs a setup',
        instead: { setup: 'and what `setup` does' },
      },
    ],
    grade: 'untested',
    needsLog: true,
    isSymptom: true,
  },
  'late-server': {
    message: [
      '{program} listens only after the run has ended;',
      'give it ready: { port: {port} }, so that the times of faults count from when it listens',
    ],
    grade: 'untested',
  },
  'check-no-request': {
    message: ['no run tested {invariant}: no program received an HTTP request'],
    remedies: [
      {
        text: 'add a client that sends requests',
        instead: { clients: 'let the client send HTTP requests to one of the programs' },
      },
    ],
    grade: 'untested',
  },
  'check-no-answer': {
    message: [
      'no run tested {invariant}: no request was answered,',
      'and there was too little time to distinguish a hang from a slow answer',
    ],
    remedies: [LONGER_RUN],
    grade: 'untested',
    needsLog: true,
    variesByRun: true,
  },
  'check-no-request-after-fault': {
    message: ['no run tested {invariant}: no request followed a fault'],
    remedies: [
      { text: 'add faults', without: ['plannedFaults'] },
      { ...LONGER_RUN, with: ['plannedFaults'] },
    ],
    grade: 'untested',
    variesByRun: true,
  },
  'check-no-answer-after-fault': {
    message: [
      'no run tested {invariant}:',
      'no request succeeded after the last fault;',
      'end every fault early enough for the service to recover before the run ends',
    ],
    grade: 'untested',
    isSymptom: true,
  },
  'stops-without-faults': {
    message: [
      'the service stops working even without any fault: {failure};',
      'fix that first, or raise `recoveryTime` if it comes back later',
    ],
    grade: 'untested',
    needsLog: true,
  },
  'check-no-stop': {
    message: ['no run tested {invariant}: no service received SIGTERM'],
    remedies: [
      {
        text: 'add the fault `stop`',
        instead: { stopFault: 'let the fault `stop` hit a service that is running' },
      },
      { ...MORE_RUNS, with: ['stopFault', 'runBudget'] },
    ],
    grade: 'untested',
  },
  'write-invalid': {
    message: [
      '`{statement}` never succeeded: {error};',
      'correct the statement, its values or the schema;',
      'if the error is intended, add programs/writes-are-valid to `skip`',
    ],
    grade: 'thin',
  },
} as const satisfies Record<string, Row>;
