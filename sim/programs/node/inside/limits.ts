/** The resource limits of one process, as listed in docs/machine.md. See also `../heap.ts`. */
const MB = 1024 * 1024;

export const limits = {
  printed: { most: 128 * MB, words: 'prints more than 128 MB' },
  lines: { most: 1_000_000, words: 'prints more than 1,000,000 times' },
  fileSize: { most: 256 * MB, words: 'writes a file of more than 256 MB' },
  files: { most: 200_000, words: 'has more than 200,000 files on its disk' },
  connections: { most: 20_000, words: 'has more than 20,000 connections open' },
  answers: { most: 16_384, words: 'and its peer answer each other with ever more writes' },
} as const;

export type Limit = keyof typeof limits;

export function excessText(node: string, limit: Limit): string {
  const what = `${node} ${limits[limit].words}`;
  if (limit === 'answers') return `the run grows without bound: ${what}`;
  return `${what}, the limit for a program: look for a loop, or shorten the duration`;
}
