/** Runs the guide's two tests on the Tendermint and the HotStuff, with one published bug each. */
import { join } from 'node:path';
import * as api from 'schism/property';
import { scenarioOf } from '../../classes/chains/cluster.ts';
import { editedCopy } from '../whole-class/edited.ts';
import { runTest, type Guide } from '../whole-class/guide.ts';
import { BUGS } from './bugs.ts';

interface Flags {
  readonly only?: string;
  readonly seed?: string;
  readonly runs?: string;
  readonly print?: boolean;
}

const CLASSES = join(import.meta.dirname, '../../classes/chains');

export function plantedChainsBench(flags: Flags): object {
  const results: Record<string, string> = {};
  for (const name of flags.only?.split(',') ?? Object.keys(BUGS)) {
    const bug = BUGS[name];
    if (bug === undefined) throw new Error(`there is no bug ${name}`);
    const folder = editedCopy(CLASSES, name, { ...bug, file: `${bug.chain}.ts` });
    results[`${name}, without lies`] = outcomeOf(scenarioOf(bug.chain, false, folder), flags);
    results[`${name}, with lies`] = outcomeOf(scenarioOf(bug.chain, true, folder), flags);
  }
  return results;
}

function outcomeOf(scenario: api.SubjectInput, flags: Flags): string {
  const guide: Guide = {
    api,
    scenarios: [scenario],
    options: { strict: true },
    seed: Number(flags.seed ?? 1),
    numRuns: Number(flags.runs ?? 200),
  };
  const { failure, printed } = runTest(guide, []);
  if (flags.print) console.error(printed);
  if (failure === undefined) return 'no violation';
  return `${failure.invariant} at value ${failure.value + 1}`;
}
