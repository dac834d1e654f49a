/** What the commands that use several threads say about them. */
import type { Io } from './io.ts';

export const jobsOption = [
  '-j, --jobs <number>',
  'threads; the result is the same for any number (default: all cores)',
] as const;

/** Reports a worker's death. `partOf` names a part of the work: `seed 7`. */
export function noteDeath(io: Io, partOf: (index: number) => string) {
  return (why: string, index: number | null): void => {
    const over = index === null ? '' : ` over ${partOf(index)}`;
    io.note(`a worker died${over}: ${why}; the other threads do its work\n`);
  };
}
