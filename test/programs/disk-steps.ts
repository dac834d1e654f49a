/** Sequences of node:fs calls and their results, in the simulation and on a real disk. */
import type fs from 'node:fs';

type Fs = Pick<typeof fs, 'openSync' | 'closeSync' | 'readSync' | 'writeSync' | 'readFileSync'>;
export type Step = readonly [name: string, ...given: readonly (string | number | object)[]];

/** Paths are names below `root`; `#0` is the first file that was opened. */
export function play(disk: Fs, root: string, steps: readonly Step[]): string[] {
  const open: number[] = [];
  const calls = disk as unknown as Record<string, (...given: unknown[]) => unknown>;
  const real = (one: unknown) => {
    if (typeof one !== 'string') return one;
    if (one.startsWith('/')) return root + one;
    return one.startsWith('#') ? (open[Number(one.slice(1))] ?? 999) : one;
  };
  const told = steps.map(([name, ...given]) => {
    try {
      if (name === 'readSync') {
        const bytes = Buffer.alloc(8);
        const count = calls[name]?.(real(given[0]), bytes, ...given.slice(1)) as number;
        return bytes.toString('latin1', 0, count);
      }
      const value = calls[name]?.(...given.map(real));
      if (name === 'openSync') {
        open.push(value as number);
        return 'open';
      }
      if (name === 'statSync' || name === 'lstatSync') {
        const stats = value as fs.Stats;
        const size = stats.isDirectory() ? 0 : stats.size;
        return `${stats.isFile()} ${stats.isDirectory()} ${stats.isSymbolicLink()} ${size}`;
      }
      return value === undefined ? 'nothing' : JSON.stringify(value).replaceAll(root, '');
    } catch (error) {
      return (error as Error).message.replaceAll(root, '');
    }
  });
  for (const one of open) {
    try {
      disk.closeSync(one);
    } catch {
      // The steps have closed it.
    }
  }
  return told;
}
