/** The codes about `schism try`. */
import type { Row } from '../row.ts';

export const tryRows = {
  'dependency-unused': {
    message: [
      'no request reaches a dependency of the service.',
      'Name a URL that does, as in: schism try /orders',
    ],
    grade: 'untested',
  },
  'only-health-check': {
    message: [
      'nothing but the health check or the home page succeeded: {operations} did not.',
      'Name a request that succeeds, with valid data, as in: schism try /orders/1',
    ],
    grade: 'untested',
  },
  'behind-login': {
    message: ['no request got past the login: {operations}'],
    remedies: [
      {
        text: "say how to log in, with --login 'POST /login BODY' or --header 'x-api-key: KEY'",
        instead: {
          login: 'log in as a user who may make these requests',
          credentials: 'correct the credentials in --header',
        },
      },
      { text: 'name the URLs to test', without: ['urls'] },
    ],
    grade: 'untested',
  },
  'no-write-succeeded': {
    message: [
      'no request that writes succeeded, apart from a login: {operations}.',
      "Name a write that succeeds, with valid data, as in: schism try 'POST /orders BODY'",
    ],
    grade: 'if-asked',
    mayBeBadLuck: true,
    isSymptom: true,
  },
  'login-failed': {
    message: [
      'the login fails: {attempt}.',
      {
        text: "Say how to log in, with --login 'POST /login BODY' or --header 'x-api-key: KEY'.",
        instead: {
          login: 'Correct the request in --login.',
        },
      },
      'If the user must sign up first, give that request as an earlier --login',
    ],
    grade: 'untested',
  },
  'guesses-unserved': {
    message: [
      'only the health check was tested: {program} serves no other path that its code mentions',
      '({paths}). Name its URLs, as in: schism try /orders, or for a worker: schism try /health',
    ],
    grade: 'untested',
  },
} as const satisfies Record<string, Row>;
