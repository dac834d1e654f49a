/** The entries of `known` that would switch off a check. */
import { isNarrowedFrom, type KnownFailure } from '../engine/index.ts';
import { NO_VALID_ORDER } from '../history/index.ts';

const EXIT_WITHOUT_REASON = /^[^:]+: (?:was killed by (?:SIG\w+|signal \d+)|exited with code \d+)$/;

/** Whether an entry may be about a stored failure, whose key may be absent or wide. */
export function mayBeEntryFor(entry: KnownFailure, { invariant, key }: KnownFailure): boolean {
  if (entry.invariant !== invariant) return false;
  if (key === undefined || entry.key === undefined) return true;
  return entry.key === key || isNarrowedFrom(entry.key, key) || isWideEntry({ invariant, key });
}

/** Whether it accepts crashes or invalid histories, whatever their cause. */
export function isWideEntry({ key = '', message }: KnownFailure): boolean {
  return message === undefined && (EXIT_WITHOUT_REASON.test(key) || key === NO_VALID_ORDER);
}
