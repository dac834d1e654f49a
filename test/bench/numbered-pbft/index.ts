/** Runs the guide's property with lies on a PBFT class that numbers its replicas. */
import { join, relative } from 'node:path';
import { editedCopy } from '../whole-class/edited.ts';
import { guideWithLies, outcomeOf, type LieFlags } from '../whole-class/lies.ts';
import { FLAWS } from './flaws.ts';

const PROJECT = join(import.meta.dirname, 'project');

export async function numberedPbftBench(flags: LieFlags): Promise<object> {
  const results: Record<string, string> = {};
  for (const name of flags.only?.split(',') ?? [...Object.keys(FLAWS), 'correct']) {
    results[name] = outcomeOf(await guideWithLies(flags, `${folderOf(name)}/node.mjs`), []);
  }
  return results;
}

function folderOf(name: string): string {
  if (name === 'correct') return `./${relative('.', PROJECT)}`;
  const flaw = FLAWS[name];
  if (flaw === undefined) throw new Error(`there is no flaw ${name}`);
  return editedCopy(PROJECT, name, { file: 'pbft.mjs', ...flaw });
}
