/** Lets the search for further failures go on as if a crash had its obvious fix, a handler. */
import { aside, failureKey, type KnownFailure } from '../../engine/index.ts';
import { tryChanged, type Subject } from '../../load/run/index.ts';
import { setting } from '../../scenario/index.ts';
import { runScenario } from '../../trace/index.ts';
import type { Failure } from '../../play/index.ts';
import { withTimeline } from '../save/as-scenario.ts';

function withKnown(subject: Subject, known: readonly KnownFailure[]): Subject | null {
  return tryChanged(subject, setting({ known }));
}

/** The subject whose processes survive this failure. Null unless it only lacks a handler. */
export function surviving(subject: Subject, { violation }: Failure): Subject | null {
  if (violation.lacksHandler !== true) return null;
  const entry = { invariant: violation.invariant, key: failureKey(violation), continue: true };
  return withKnown(subject, [...(subject.scenario.known ?? []), entry]);
}

/** The test with the entries under which this failure was found. */
export function asSearchedFor({ subject }: Failure, test: Subject): Subject {
  const { known = [] } = subject.scenario;
  return known.length > (test.scenario.known?.length ?? 0)
    ? (withKnown(test, known) ?? test)
    : test;
}

/** Whether a process in the failure's run survives a crash that `test` does not accept. */
export function isBehindCrash({ subject, seed, timeline }: Failure, test: Subject): boolean {
  const own = test.scenario.known?.length ?? 0;
  const all = subject.scenario.known?.length ?? 0;
  if (all <= own) return false;
  const written = timeline && withTimeline(subject, seed, timeline);
  const run = written && aside(() => runScenario(written.prepare(seed)));
  // In doubt, the report says so.
  if (!run) return true;
  return run.world.known?.entries.some((index) => index >= own && index < all) === true;
}
