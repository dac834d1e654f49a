/** Splits the flags of a command from its other words. */

type Flags = readonly (readonly [name: string, value: string])[];

/** Splits leading flags from the other words. Those that match `withValue` take the next word. */
export function takeFlags(args: readonly string[], withValue: RegExp): [Flags, string[]] {
  const flags: [string, string][] = [];
  const rest = [...args];
  while (rest[0]?.startsWith('-') === true) {
    const word = rest.shift() as string;
    if (word === '--') break;
    const [, name = word, value] = /^(-[^=]+)=(.*)$/s.exec(word) ?? [];
    flags.push([name, value ?? (withValue.test(name) ? (rest.shift() ?? '') : '')]);
  }
  return [flags, rest];
}

export const valuesOf = (flags: Flags, names: RegExp): string[] =>
  flags.filter(([name]) => names.test(name)).map(([, value]) => value);
