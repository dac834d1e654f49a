/** `--strict` takes no value, but accepts `true` or the number of a release, and ignores it. */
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
