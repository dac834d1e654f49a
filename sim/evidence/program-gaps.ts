/** What a test of programs has left untested, although its runs have passed. */
import { namesIn, recordsIn, type Tally } from '../engine/index.ts';
import { described, reason, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';
import { printable } from '../support/values/index.ts';
import { askedFor } from './asked.ts';
import { faultsIn, isFaultless } from './injected.ts';
import { runsByCheck } from './outcomes.ts';

const MOST_SHOWN = 3;

/** A Compose file has services that only prepare others, and does not always say so. */
export function earlyExits(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const programs = namesIn(tally, 'early');
  const hasFaults = Object.keys(faultsIn(tally)).length > 0;
  // Their exits may also be why no fault has found a target.
  const lacksFaults = scenario.allowed_faults !== undefined && isFaultless(tally);
  if (programs.length === 0 || !(hasFaults || lacksFaults)) return [];
  const asked = askedFor(scenario.compose === undefined ? programs : []);
  return [reason('exited-before-faults', { programs, ...asked })];
}

/** An id without a digit looks like a kind of its own, but seldom comes again in another run. */
const LEAST_RUNS = 3;

type Unserved = readonly { readonly request: string; readonly status: number }[];

/** The kinds of requests that got a 5xx while no fault was in force, and that never succeeded. */
function broken(tally: Readonly<Tally>, access: 'read' | 'write'): Unserved {
  const succeeded = new Set(namesIn(tally, `${access}-request-succeeded`));
  const least = Math.min(LEAST_RUNS, tally.runs ?? 0);
  return recordsIn(tally, `${access}-request-failed`).filter(
    ({ request, status, count }) => status >= 500 && count >= least && !succeeded.has(request),
  );
}

function listed(requests: Unserved): string[] {
  return requests
    .slice(0, MOST_SHOWN)
    .map(({ request, status }) => `${printable(request)} (${status})`);
}

/** The requests that succeed must not hide a kind that always fails. */
export function failedRequests(tally: Readonly<Tally>): Reason[] {
  const statuses = namesIn(tally, 'status').map(Number);
  // `no-request-succeeded` says more.
  if (statuses.length > 0 && !statuses.some((status) => status < 400)) return [];
  const operations = listed(broken(tally, 'read'));
  const ofReads = operations.length === 0 ? [] : [reason('read-always-fails', { operations })];
  return [...failedWrites(tally), ...ofReads];
}

/** A 4xx may be intended. Beside a write that has succeeded, it does not count at all. */
function failedWrites(tally: Readonly<Tally>): Reason[] {
  const hasWritten = namesIn(tally, 'write-request-succeeded').length > 0;
  const failed = hasWritten ? broken(tally, 'write') : recordsIn(tally, 'write-request-failed');
  if (failed.length === 0) return [];
  const operations = listed(failed);
  const message =
    `these writes never succeeded: ${operations.join(', ')}; correct the request or the ` +
    'service, or skip service/recovery if that answer is intended';
  const asked = askedFor(failed.some(({ status }) => status >= 500) ? ['client'] : []);
  return [described('no-write-succeeded', message, { operations, ...asked })];
}

/** `service/recovery` ends only for errors that look intended, such as a 500 for a duplicate. */
export function checksEndedEarly(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  return Object.entries(runsByCheck(tally, 'dropped', 'added-time')).map(([invariant, runs]) => {
    const isAsked = invariant !== 'service/recovery' || scenario.invariants?.includes(invariant);
    const asked = askedFor(isAsked === true ? [invariant] : []);
    return reason('check-ended-early', { invariant, runs, ...asked });
  });
}

/** Many libraries cannot say that an edit is safe, so only `durable` asks for `saved`. */
export function unsavedEdits(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  if (!tally.runs || tally['no-saved'] !== tally.runs) return [];
  if (scenario.adapter_workload?.durable !== true) return [reason('no-saved', {})];
  const message = 'no run tested `durable`, because the adapter has no saved(); add that function';
  return [described('named-untested', message, { invariants: ['workload/replicas'] })];
}
