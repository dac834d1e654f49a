/** The keys that a failure had before. Regression files, traces and journals still have them. */
import { isNarrowedFrom, NO_CATCH } from './identity.ts';
import type { Alias } from './monitor.ts';

/** A finding, a violation, or a stored failure. */
interface Named {
  readonly key?: string | undefined;
  readonly aliases?: readonly Alias[] | undefined;
  readonly formerKey?: string | undefined;
}

/** A stored failure with a single alias has only `formerKey`. */
export function aliasKeysOf({ aliases, formerKey }: Named): string[] {
  return aliases?.map(({ key }) => key) ?? (formerKey === undefined ? [] : [formerKey]);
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
