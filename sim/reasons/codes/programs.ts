/** The codes about the processes of programs. */
import { LONGER_RUN } from '../remedies.ts';
import type { Row } from '../row.ts';

export const programRows = {
  'report-unread': {
    message: [
      '{programs} printed a line that resembles a report, but was not read;',
      'print the JSON directly after `schism:`;',
      'if the line is no report, add programs/reports-are-read to `skip`',
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'restart-undecided': {
    message: ['{nodes} had just failed when the run ended, and may never come back'],
    remedies: [LONGER_RUN, 'use a search, which waits for the restart'],
    grade: 'note',
  },
  'check-ended-early': {
    message: [
      '{invariant} fails in a long run even without faults, so it was not checked to the end in',
      '{runs} of the runs; fix that failure, or if the test only runs out of data, give it more',
      'or end the check with checkedUntil (in a scenario: checked_until);',
      'if that behaviour is intended, as in a long poll, list the check under `skip`',
    ],
    grade: 'if-asked',
    isAboutStep: true,
  },
  'still-stopping': {
    message: [
      'a program that received SIGTERM was still within its grace period after {durationMs}',
    ],
    remedies: [LONGER_RUN],
    grade: 'untested',
    variesByRun: true,
  },
  'unhandled-exception': {
    message: [
      'an exception ended a thread or a callback of {program}: {exception};',
      'list programs/no-unhandled-exception under `invariants` to fail the test,',
      'or under `skip` if this is intended',
    ],
    grade: 'note',
    isAboutStep: true,
  },
  'stop-unexplained': {
    message: [
      'after a failed write, a node stopped with another error: {error};',
      'look for state that the failed write has left wrong;',
      "if the node stops on purpose, throw the write's error, or give it as the `cause`",
    ],
    grade: 'untested',
    isAboutStep: true,
  },
  'exit-in-outage': {
    message: [
      'a program gave up during a long outage in {runs} of the runs, at the earliest {afterMs}',
      'into a fault of the kind {fault}: {exit};',
      'let it keep trying, or give it `restart: 1s` to test what follows',
    ],
    grade: 'note',
  },
  'calls-refused': {
    message: [
      'these calls are not simulated, so they returned an error: {calls};',
      'test the code that needs them on Linux',
    ],
    grade: 'note',
  },
  'loader-hook-ignored': {
    message: [
      'the code has replaced {hook}, but the simulated Node.js calls no hook of the loader',
    ],
    remedies: [
      'put a stub into require.cache',
      { text: "give the program runtime: 'node'", with: ['programs'] },
      { text: 'skip programs/nothing-refused if it works without the hook', with: ['programs'] },
    ],
    grade: 'if-asked',
  },
  unconfirmed: {
    message: ['the simulator may have decided this result:', '{doubt}'],
    grade: 'untested',
  },
  'no-traps': {
    message: [
      'threads of {file} changed only at system calls, because it is {why};',
      'to find races at locks and channels, test a build with symbols whose code is read-only',
    ],
    grade: 'note',
  },
} as const satisfies Record<string, Row>;
