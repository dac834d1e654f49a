/** Reads `--strict=0.14.0` and `--strict 0.14.0` as `--strict`, which takes no value. */
import { existsSync } from 'node:fs';

const VALUE = /^(?:true|\d+\.\d+\.\d+)$/;

export function withoutStrictValue(args: readonly string[]): string[] {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const flags = args.slice(0, end).flatMap((word, i) => {
    if (word.startsWith('--strict=') && VALUE.test(word.slice('--strict='.length)))
      return '--strict';
    return args[i - 1] === '--strict' && VALUE.test(word) && !existsSync(word) ? [] : word;
  });
  return [...flags, ...args.slice(end)];
}
