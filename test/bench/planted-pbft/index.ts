/** Runs the guide's property with lies on the three PBFT classes, with one missing check each. */
import { join } from 'node:path';
import { editedCopy } from '../whole-class/edited.ts';
import { guideWithLies, outcomeOf, type LieFlags } from '../whole-class/lies.ts';
import { BUGS } from './bugs.ts';

const NODES = {
  'height-pbft': 'project/node.mjs',
  'numbered-pbft': 'project/node.mjs',
  'whole-class': 'glue/pbft.ts',
};

export async function plantedPbftBench(flags: LieFlags): Promise<object> {
  const results: Record<string, string> = {};
  for (const name of flags.only?.split(',') ?? Object.keys(BUGS)) {
    results[name] = outcomeOf(await guideWithLies(flags, nodeWith(name)), []);
  }
  return results;
}

function nodeWith(name: string): string {
  const bug = BUGS[name];
  if (bug === undefined) throw new Error(`there is no bug ${name}`);
  const copy = editedCopy(join(import.meta.dirname, '..', bug.folder), name, bug);
  return `${copy}/${NODES[bug.folder]}`;
}
