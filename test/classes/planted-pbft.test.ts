/** Each missing check of `test/corpus/planted-pbft` does harm on plain Node. */
import { expect } from 'vitest';
import { BUGS } from '../corpus/planted-pbft/bugs.ts';
import { slow } from '../helpers/slow.ts';

// A path in a variable keeps these files, which have no types, from the compiler.
const project = '../corpus/planted-pbft';
const { Cluster, load } = await import(`${project}/cluster.mjs`);
const { WITNESSES } = await import(`${project}/witnesses.mjs`);

slow.each(Object.entries(BUGS))('%s does harm, and only with lies', async (name, bug) => {
  const { liar, play } = WITNESSES[name];
  const [flawed, correct] = [await load(bug.folder, bug), await load(bug.folder)];
  expect(await new Cluster(flawed, liar).harmOf(play)).toBe(bug.harm);
  expect(await new Cluster(correct, liar).harmOf(play)).toBe('none');
  expect(await new Cluster(flawed, liar).harmOf(() => {})).toBe('none');
});
