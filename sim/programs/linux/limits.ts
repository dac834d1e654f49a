/** The limits of one node, as listed in docs/machine.md. */
import { LimitReached } from './errors.ts';

const MB = 1024 * 1024;

export const limits = {
  memory: { most: 1024 * MB, words: 'uses more than 1,024 MB of memory in one process' },
  threads: { most: 1000, words: 'has more than 1,000 threads' },
  processes: { most: 64, words: 'has more than 64 processes' },
  printed: { most: 128 * MB, words: 'prints more than 128 MB' },
  lines: { most: 1_000_000, words: 'prints more than 1,000,000 lines' },
  fileSize: { most: 65_536 * MB, words: 'writes a file of more than 64 GB' },
  written: { most: 1024 * MB, words: 'writes more than 1,024 MB to its disk' },
  files: { most: 200_000, words: 'has more than 200,000 files on its disk' },
  /** Processor seconds without a system call. */
  computing: { most: 5, words: 'computes for more than 5 s without a system call' },
};

export type Limit = keyof typeof limits;

export function limitReached(limit: Limit, detail = ''): never {
  throw new LimitReached(`${limits[limit].words}, the limit for a program${detail}`);
}

export function checkLimit(limit: Limit, amount: number): void {
  if (amount > limits[limit].most) limitReached(limit);
}
