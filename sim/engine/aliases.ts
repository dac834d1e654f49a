/**
 * What earlier releases called a failure. Entries of `known`, regression files, traces and journals
 * still have those keys and messages, and must keep matching.
 */
import { isNarrowedFrom, NO_CATCH } from './identity.ts';
import type { Alias } from './monitor.ts';

/** A finding, a violation, or a stored failure. */
interface Named {
  readonly key?: string | undefined;
  readonly aliases?: readonly Alias[] | undefined;
  readonly formerKey?: string | undefined;
  readonly oldestKey?: string | undefined;
  readonly formerMessage?: string | undefined;
}

/** The aliases of a failure. Stored files and users' monitors may have them as single fields. */
export function aliasesOf(failure: Named): readonly Alias[] {
  const { aliases, formerKey, oldestKey, formerMessage } = failure;
  if (Array.isArray(aliases)) return aliases as readonly Alias[];
  const keys = [formerKey, oldestKey].filter((key) => typeof key === 'string');
  const messages = typeof formerMessage === 'string' ? [{ message: formerMessage }] : [];
  return [...keys.map((key) => ({ key })), ...messages];
}

export function aliasKeysOf(failure: Named): string[] {
  return aliasesOf(failure).flatMap(({ key }) => key ?? []);
}

/** The fields that store these keys. A single key is written as earlier releases read it. */
export function storedAliases(keys: readonly string[]): {
  formerKey?: string;
  aliases?: { key: string }[];
} {
  const [formerKey] = keys;
  if (formerKey === undefined) return {};
  const aliases = [...new Set(keys)].map((key) => ({ key }));
  return aliases.length === 1 ? { formerKey } : { formerKey, aliases };
}

/**
 * Whether an earlier release may have stored the present failure as `stored`. A failure that has
 * its own key among its aliases was not renamed, so it differs from the failures that were.
 */
export function isFormerKey(stored: Named, present: Named): boolean {
  const { key } = stored;
  if (key === undefined || !aliasKeysOf(present).includes(key)) return false;
  // The key of a rejection, a hang or an assertion changed after it had become its own alias.
  if (present.key?.includes(NO_CATCH)) return true;
  return !aliasKeysOf(stored).includes(key) || isNarrowedFrom(present.key ?? '', key);
}
