/** Each bug of `test/corpus/planted-chains` does harm on plain Node. */
import { expect } from 'vitest';
import { BUGS } from '../corpus/planted-chains/bugs.ts';
import { slow } from '../helpers/slow.ts';

// A path in a variable keeps these files, which have no types, from the compiler.
const project = '../corpus/planted-chains';
const { Cluster, load } = await import(`${project}/cluster.mjs`);
const { WITNESSES } = await import(`${project}/witnesses.mjs`);

slow.each(Object.entries(BUGS))('%s does harm, and only with its script', async (name, bug) => {
  const { liar, play } = WITNESSES[name];
  const [flawed, correct] = [await load(bug.chain, bug), await load(bug.chain)];
  expect(liar !== undefined).toBe(bug.needsLies);
  expect(new Cluster(flawed, liar).harmOf(play)).toBe(bug.harm);
  expect(new Cluster(correct, liar).harmOf(play)).toBe('none');
  expect(new Cluster(flawed, liar).harmOf(() => {})).toBe('none');
});
