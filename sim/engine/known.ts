/** The failures that a scenario accepts, and those of them that a run has had. */
import { aliasKeysOf } from './aliases.ts';
import { failureKey } from './identity.ts';
import type { Finding, Violation } from './monitor.ts';
import type { FaultAction, Struck } from './event.ts';

/** An entry of `known`. It needs `key` or `message`; with both, both must match. */
export interface KnownFailure {
  readonly invariant: string;
  /** The key of the failure, as its report prints it. */
  readonly key?: string | undefined;
  /** A part of the failure's message or, for a crash, of its stack. */
  readonly message?: string | undefined;
  /** Why it is accepted, such as a link to the bug report. */
  readonly note?: string | undefined;
  /** It is accepted only after a fault of one of these kinds, such as `partition`. */
  readonly faults?: readonly string[] | undefined;
  /** The run goes on after it. Default: only after the named anomaly of a history. */
  readonly continue?: boolean | undefined;
}

export interface KnownEntry extends KnownFailure {
  /** Set for an entry of `under_test.known`, which is about the exits of this program only. */
  readonly program?: string;
  /** The invariants that have `invariant` as their `sharedId`. */
  readonly numbered?: readonly string[];
  /** Set with `faults`: the kinds that a performed fault counts as. None for the end of a fault. */
  readonly kindsOf?: (done: FaultAction) => readonly string[];
  /** With it, a mask in `key` matches a secret, and no other text. */
  readonly maskSecrets?: ((text: string) => string) | undefined;
}

/**
 * An entry has accepted what may be another anomaly, the result of another kind of fault, or a
 * failure that has another key today.
 */
export interface Doubt {
  readonly entry: number;
  readonly about: 'anomaly' | 'fault' | 'key';
  /** The anomaly, the kind of fault, or today's key of the failure. */
  readonly name: string;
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
  /** By watcher, from its last check: a longer history may remove a doubt. */
  readonly doubts?: Readonly<Record<string, readonly Doubt[]>>;
}

export const noKnownFailures: KnownInRun = { entries: [], ending: null, isEarly: false, spent: [] };

/** A report prints this in place of a secret, also in the entry that the user copies. */
const MASK = '***';

function matchesKey({ key: listed, maskSecrets }: KnownEntry, key: string): boolean {
  if (listed === undefined || listed === key) return true;
  if (maskSecrets === undefined || !listed.includes(MASK)) return false;
  return maskSecrets(listed) === maskSecrets(key);
}

/** `struck`: the faults before the failure. */
export function accepts(
  entry: KnownEntry,
  invariant: string,
  finding: Finding,
  program?: string,
  struck: Struck | null = null,
): boolean {
  if (entry.invariant !== invariant && !entry.numbered?.includes(invariant)) return false;
  if (entry.program !== undefined && entry.program !== program) return false;
  const { anomaly, message, stack } = finding;
  // The alias of an anomaly names its check, so it would accept every anomaly.
  const keys = [failureKey(finding), ...(anomaly?.mayBe ?? aliasKeysOf(finding))];
  if (!keys.some((key) => matchesKey(entry, key))) return false;
  if (entry.faults !== undefined && !faultsIn(entry, struck).some((one) => one.isListed))
    return false;
  return [message, stack].some((text) => text?.includes(entry.message ?? ''));
}

interface EarlierFault {
  readonly name: string;
  readonly isListed: boolean;
}

/** Empty for an entry without `faults`. */
function faultsIn({ faults = [], kindsOf }: KnownEntry, last: Struck | null): EarlierFault[] {
  const all: EarlierFault[] = [];
  for (let struck = last; struck !== null; struck = struck.before) {
    const kinds = kindsOf?.(struck.done) ?? [];
    const [name] = kinds;
    const isListed = kinds.some((kind) => faults.includes(kind));
    if (name !== undefined) all.push({ name, isListed });
  }
  return all;
}

/** For a finding that the entry with this index accepts. */
export function doubtsAbout(
  entries: readonly KnownEntry[],
  entry: number,
  finding: Finding,
  struck: Struck | null,
): Doubt[] {
  const { key, anomaly } = finding;
  const own = entries[entry] as KnownEntry;
  const isAccepted = (name: string): boolean =>
    entries.some((one) =>
      accepts(one, own.invariant, { key: name, message: '', facts: [] }, undefined, struck),
    );
  const names = anomaly === undefined ? [] : [key ?? [], anomaly.mayBe].flat();
  const anomalies = names.filter((name) => name !== own.key && !isAccepted(name));
  const faults = faultsIn(own, struck).filter(({ isListed }) => !isListed);
  const isByAlias = own.key !== key && aliasKeysOf(finding).some((alias) => alias === own.key);
  const keys = key !== undefined && isByAlias && !anomaly && !isAccepted(key) ? [key] : [];
  return [
    ...keys.map((name): Doubt => ({ entry, about: 'key', name })),
    ...anomalies.map((name): Doubt => ({ entry, about: 'anomaly', name })),
    ...faults.map(({ name }): Doubt => ({ entry, about: 'fault', name })),
  ];
}

/** The faults up to a time. */
export function struckUntil(last: Struck | null, at: number): Struck | null {
  let struck = last;
  while (struck !== null && (struck.at ?? 0) > at) struck = struck.before;
  return struck;
}

export function continuesAfter(entry: KnownEntry, { anomaly, endsRun }: Finding): boolean {
  return endsRun !== true && (entry.continue ?? anomaly !== undefined);
}

/** The violation, if it fails a test. */
export function unlessKnown(violation: Violation | null): Violation | null {
  return violation?.isKnown === true ? null : violation;
}
