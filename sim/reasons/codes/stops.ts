/** The codes about a run that Schism could not go on with. */
import type { StopCode } from '../../engine/index.ts';
import type { Row } from '../row.ts';

export const stopRows = {
  'not-simulated': {
    meaning: [
      'A program uses something that Schism does not simulate.',
      'Avoid the call in the test, or replace the service with a stand-in.',
    ],
    grade: 'untested',
  },
  limit: {
    meaning: [
      'A run reached a limit of Schism, such as a step that never returns.',
      'Open the saved trace: it ends at the cause.',
    ],
    grade: 'untested',
  },
  storm: {
    meaning: [
      'A run grows without bound: messages multiply, or answer each other for ever.',
      'Stop answering the messages that it names. If the load is intended, raise `max_events`.',
    ],
    grade: 'untested',
  },
  'not-started': {
    meaning: [
      'A program or the setup failed, or did not become ready, before any fault.',
      'Correct its command, environment or `ready`; the log file has its output.',
    ],
    grade: 'untested',
  },
  'not-supported': {
    meaning: [
      'A program needs Linux on x64, or a Compose service cannot run or is missing.',
      'Use Linux on x64. Add a service, leave it out with `without`, or use a stand-in for it.',
    ],
    grade: 'untested',
  },
  'not-deterministic': {
    meaning: [
      'A Linux executable did different things in two runs with the same inputs.',
      'Take random numbers from the kernel, not from the processor.',
    ],
    grade: 'untested',
  },
} as const satisfies Record<StopCode, Row>;
