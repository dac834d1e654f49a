/** Each bug of the benchmark's PBFT does harm on plain Node, and the right class withstands it. */
import { expect, test } from 'vitest';
import { BUGS } from '../bench/height-pbft/index.ts';

const witnesses = '../bench/height-pbft/project/witnesses.mjs';
// A path in a variable keeps the class, which has no types, from the compiler.
const { Cluster, WITNESSES } = await import(witnesses);

test.each(BUGS)('%s does harm, and only with its switch', async (bug) => {
  const { liar, harm, play } = WITNESSES[bug];
  expect(await new Cluster(liar, [bug]).harmOf(play)).toBe(harm);
  expect(await new Cluster(liar, []).harmOf(play)).toBe('none');
});
