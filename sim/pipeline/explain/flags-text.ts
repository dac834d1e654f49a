/** Writes options as flags, for a command that repeats a run. */
import { quoted } from '../../support/io/index.ts';

type FlagValue = string | readonly string[] | boolean | undefined;

/** Each flag is preceded by a space. `maxFailures` becomes `--max-failures`. */
export function flagsText(flags: Readonly<Record<string, FlagValue>>): string {
  const words = Object.entries(flags).flatMap(([key, value]) => {
    const name = key.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    if (value === undefined || value === false) return [];
    return value === true ? ` --${name}` : [value].flat().map((one) => ` --${name} ${quoted(one)}`);
  });
  return words.join('');
}

type ScenarioFlag = 'set' | 'machine' | 'faults' | 'bounds' | 'skip' | 'bin' | 'strict';

/** The flags that change a scenario. */
export function scenarioFlags(flags: { readonly [name in ScenarioFlag]?: FlagValue }): string {
  const { set, machine, faults, bounds, skip, bin, strict } = flags;
  return flagsText({ set, machine, faults, bounds, skip, bin, strict });
}
