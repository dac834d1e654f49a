/** Options and notes that the commands which search have in common. */
import type { Io } from './io.ts';

export const jobsOption = [
  '-j, --jobs <number>',
  'threads; the result is the same for any number (default: all cores)',
] as const;

export const faultsOption = [
  '--faults <model>',
  'the only faults that are injected, and what they may hit: kill:worker,partition',
] as const;

/** Reports a worker's death. `partOf` names a part of the work: `seed 7`. */
export function noteDeath<Part>(io: Io, partOf: (part: Part) => string) {
  return (why: string, part: Part | null): void => {
    const over = part === null ? '' : ` over ${partOf(part)}`;
    io.note(`a worker died${over}: ${why}; the other threads do its work\n`);
  };
}
