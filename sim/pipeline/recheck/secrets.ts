/** The parts of a stored scenario in which references take the place of secrets. */
import { WITH_TEXT } from '../../load/registry/index.ts';
import { maskedValue } from '../../support/io/index.ts';
import type { Changes } from './changes.ts';

type Replace = (text: string) => string;

export function replacedInChanges(changes: Changes, replace: Replace): Changes {
  return Object.fromEntries(
    Object.entries(changes).map(([key, value]) => [
      key,
      WITH_TEXT.test(key) ? maskedValue(value, replace) : value,
    ]),
  );
}
