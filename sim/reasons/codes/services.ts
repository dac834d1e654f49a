/** The codes about services, their requests and their stores. */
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
  'stops-without-faults': {
    message: [
      'the service stops working even without any fault: {failure};',
      'fix that first, raise `recoveryTime` if it comes back later,',
      'or skip service/recovery if that answer is intended',
    ],
    grade: 'untested',
    needsLog: true,
  },
  'read-always-fails': {
    message: [
      'these reads never succeeded: {operations};',
      'correct the request or the service, or skip service/recovery if that answer is intended',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
    isSymptom: true,
  },
  'write-invalid': {
    message: [
      '`{statement}` never succeeded: {error};',
      'correct the statement, its values or the schema;',
      'if the error is intended, add programs/writes-are-valid to `skip`',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
} as const satisfies Record<string, Row>;
