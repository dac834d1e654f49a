/** Runs the guide's property with lies on a PBFT class that numbers its replicas. */
import { join, relative } from 'node:path';
import { editedCopy } from '../whole-class/edited.ts';
import { currentGuide, olderGuide, runTest } from '../whole-class/guide.ts';
import { FLAWS } from './flaws.ts';

const PROJECT = join(import.meta.dirname, 'project');

interface Flags {
  readonly only?: string;
  readonly seed?: string;
  readonly runs?: string;
  readonly against?: string;
}

export async function numberedPbftBench(flags: Flags): Promise<object> {
  const seed = Number(flags.seed ?? 1);
  const current = await currentGuide('pbft', seed);
  const { api } = flags.against ? await olderGuide('pbft', seed, flags.against) : current;
  const numRuns = Number(flags.runs ?? current.numRuns);
  const results: Record<string, string> = {};
  for (const name of flags.only?.split(',') ?? [...Object.keys(FLAWS), 'correct']) {
    const scenarios = current.scenarios
      .slice(-1)
      .map((scenario) => ({ ...scenario, protocol: `${folderOf(name)}/node.mjs` }));
    const { failure } = runTest({ ...current, api, scenarios, numRuns }, []);
    results[name] = failure ? `${failure.invariant} at value ${failure.value + 1}` : 'no failure';
  }
  return results;
}

function folderOf(name: string): string {
  if (name === 'correct') return `./${relative('.', PROJECT)}`;
  const flaw = FLAWS[name];
  if (flaw === undefined) throw new Error(`there is no flaw ${name}`);
  return editedCopy(PROJECT, name, { file: 'pbft.mjs', ...flaw });
}
