/** The attack finds published bugs in an IBFT, whose proposals quote a quorum of round changes. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { searchOf } from '../../../sim/pipeline/index.ts';
import { attack } from '../../../sim/search/attack/index.ts';
import { explore, only } from '../../../sim/search/index.ts';
import { applyEdit } from '../../corpus/edits.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { slow } from '../../helpers/slow.ts';
import { writeFiles } from '../../viewer/teacher.ts';
import { clusterOf } from './cluster.ts';

const root = temporaryFolder();

function violatedIn(folder: string, seed: number, runs: number): string | undefined {
  const settings = { seed: String(seed), portfolio: only(attack) };
  const search = searchOf(clusterOf('ibft', true, folder), settings);
  return explore(search, { runs }).found?.violation.invariant;
}

slow.each([
  // sigp/anchor 549
  {
    bug: 'takes a claim about the first round without its prepares',
    find: 'Prepare[], round: number, digest: string): boolean {',
    replace: 'Prepare[], round: number, digest: string): boolean {\nif (round === 0) return true;',
    seed: 1,
    invariant: 'consensus/voting',
  },
  // 0xPolygon/go-ibft 51
  {
    bug: 'ranks prepared blocks by the round of their round change',
    find: 'one.preparedRound >= Number(highest.preparedRound)',
    replace: 'one.round >= highest.round',
    seed: 1,
    invariant: 'consensus/voting',
  },
  // autonity/autonity 202
  {
    bug: 'does not verify the seal inside a commit',
    find: "vote.type === 'COMMIT' && !this.isSeal(author, vote.commitSeal, round, digest)",
    replace: 'false',
    seed: 1,
    invariant: 'liveness/decides-after-lies',
  },
])('an IBFT that $bug violates $invariant (seed $seed)', ({ bug, seed, invariant, ...edit }) => {
  const folder = join(root, bug);
  cpSync(import.meta.dirname, folder, { recursive: true });
  writeFiles(folder, { 'package.json': '{ "type": "module" }' });
  applyEdit(folder, { file: 'ibft.ts', ...edit });
  expect(violatedIn(folder, seed, 300)).toBe(invariant);
});

slow('the right IBFT passes (seed 1)', () => {
  expect(violatedIn(import.meta.dirname, 1, 100)).toBeUndefined();
});
