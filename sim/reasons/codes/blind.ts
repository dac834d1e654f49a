/** The codes about a check that ran, but could not have seen what it is for. */
import type { Row } from '../row.ts';

export const blindRows = {
  'values-not-run': {
    message: ['the predicate ran none of the generated scenarios; call holds() of each'],
    grade: 'untested',
  },
  'node-never-replied': {
    message: [
      '{nodes} got requests, but never replied to one;',
      'let a node that cannot serve a request forward it, or reply with the error 11',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'node-fell-silent': {
    message: ['{runs} of the runs had no verdict, because a node stayed silent to the end: {why}'],
    grade: 'if-asked',
  },
  'commits-never-listed': {
    message: [
      'offsets were committed, but no list_committed_offsets returned one, so none was checked;',
      'store the offsets of commit_offsets, and list them',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'request-abandoned': {
    message: [
      'without a fault, a client stopped waiting for {request}, so service/no-hang cannot tell',
      "whether it hangs; remove the client's timeout, or make it longer than the recovery time",
    ],
    grade: 'thin',
  },
  'operation-left-open': {
    message: [
      '{operation} was open when its process exited with nothing left to run, so it may hang;',
      'if the program stops waiting for it, let the function that `operation` calls throw then,',
      'or add programs/operations-end to `skip`',
    ],
    grade: 'untested',
  },
  'named-unchecked': {
    message: [
      'no run tested {invariants}, which the scenario names;',
      'add the faults or requests that exercise it, or do not name it',
    ],
    grade: 'untested',
    mayBeBadLuck: true,
  },
  'expected-violation-unseen': {
    message: [
      'the search ended at its first violation, and has not seen {invariants} violated;',
      'give each expected violation a scenario of its own, and `skip` the others there',
    ],
    grade: 'untested',
  },
  'finally-result-ignored': {
    message: [
      'finally returned {result}, which says neither that it has passed nor that it has failed;',
      'to pass, return nothing, and to fail, throw or return a string for each problem',
    ],
    grade: 'if-asked',
  },
} as const satisfies Record<string, Row>;
