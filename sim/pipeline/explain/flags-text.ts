/** Writes options as flags, for a command that repeats a run. */
import { quoted } from '../../support/io/index.ts';

type FlagValue = string | readonly string[] | boolean | undefined;

/** Each flag is preceded by a space. */
export function flagsText(flags: Readonly<Record<string, FlagValue>>): string {
  const words = Object.entries(flags).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    return value === true ? ` --${name}` : [value].flat().map((one) => ` --${name} ${quoted(one)}`);
  });
  return words.join('');
}
