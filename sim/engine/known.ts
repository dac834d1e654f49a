/** The failures that a scenario accepts, and those of them that a run has had. */
import { failureKey } from './identity.ts';
import type { Finding, Violation } from './monitor.ts';

/** An entry of `known`. It needs `key` or `message`; with both, both must match. */
export interface KnownFailure {
  readonly invariant: string;
  /** The key of the failure, as its report prints it. */
  readonly key?: string | undefined;
  /** A part of the failure's message or, for a crash, of its stack. */
  readonly message?: string | undefined;
  /** Why it is accepted, such as a link to the bug report. */
  readonly note?: string | undefined;
  /** The run goes on after it. Default: false, because what follows may be its consequence. */
  readonly continue?: boolean | undefined;
}

export interface KnownEntry extends KnownFailure {
  /** Set for an entry of `under_test.known`, which is about the exits of this program only. */
  readonly program?: string;
  /** With it, a mask in `key` matches a secret, and no other text. */
  readonly maskSecrets?: ((text: string) => string) | undefined;
}

/** It is replaced and never changed, so forks share it. Entries are given by their index. */
export interface KnownInRun {
  readonly entries: readonly number[];
  /** The entry that ends the run, or null. */
  readonly ending: number | null;
  /** Whether the run has ended before its time. */
  readonly isEarly: boolean;
  /** The watchers that have reported such an ending, and need not work any more. */
  readonly spent: readonly string[];
}

export const noKnownFailures: KnownInRun = { entries: [], ending: null, isEarly: false, spent: [] };

/** A report prints this in place of a secret, also in the entry that the user copies. */
const MASK = '***';

function matchesKey({ key: listed, maskSecrets }: KnownEntry, key: string): boolean {
  if (listed === undefined || listed === key) return true;
  if (maskSecrets === undefined || !listed.includes(MASK)) return false;
  return maskSecrets(listed) === maskSecrets(key);
}

export function accepts(
  entry: KnownEntry,
  invariant: string,
  finding: Finding,
  program?: string,
): boolean {
  if (entry.invariant !== invariant) return false;
  if (entry.program !== undefined && entry.program !== program) return false;
  if (!matchesKey(entry, failureKey(finding))) return false;
  const { message: part = '' } = entry;
  return finding.message.includes(part) || finding.stack?.includes(part) === true;
}

/** The violation, if it fails a test. */
export function unlessKnown(violation: Violation | null): Violation | null {
  return violation?.isKnown === true ? null : violation;
}
