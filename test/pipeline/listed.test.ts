/** Only a listed invariant can fail a test, and `skip` turns any of them off. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROGRESS } from '../../sim/progress/monitors/core-progress.ts';
import { subject } from '../../sim/load/run/index.ts';
import { assertListed, searchFor } from '../../sim/pipeline/index.ts';
import { explore } from '../../sim/search/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const raft = { protocol: 'raft', cluster_config: { nodes: 3 } };
const replication = { ...raft, protocol: 'replication' };

test.each([
  [raft, 'portfolio', true],
  [{ ...raft, protocol: 'multi-paxos' }, 'portfolio', true],
  [{ ...raft, skip: [PROGRESS] }, 'portfolio', false],
  [{ ...raft, skip: [PROGRESS] }, 'stalls', false],
  [{ ...raft, invariants: ['raft/election-safety'] }, 'portfolio', true],
  [{ ...raft, invariants: ['raft/liveness'], expect: 'violates' as const }, 'portfolio', false],
  [{ ...raft, invariants: ['raft/liveness'], expect: 'violates' as const }, 'attack', false],
  [replication, 'portfolio', false],
  [replication, 'stalls', true],
  [{ ...replication, invariants: [PROGRESS] }, 'portfolio', true],
])('a search of %j by %s checks progress: %s', (scenario, strategy, isChecked) => {
  const { scope } = searchFor({ subject: subject(scenario), seed: '1', strategy });
  expect(scope.checksProgress).toBe(isChecked);
});

slow('a lack of progress fails a search, unless it is skipped', () => {
  const foundWith = (skip: string[]): string | undefined => {
    const stalling = subject({ ...raft, mutants: ['quota-leak'], skip });
    const search = searchFor({ subject: stalling, seed: '1', strategy: 'stalls' });
    return explore(search, { runs: 100 }).found?.violation.invariant;
  };
  expect(foundWith(['raft/liveness'])).toBe(PROGRESS);
  expect(foundWith(['raft/liveness', PROGRESS])).toBeUndefined();
});

test('any other violation is a bug of Schism', () => {
  const { world } = subject({ ...raft, skip: ['raft/liveness'] }).prepare('1');
  const asserting = (invariant: string, checksProgress = false) => {
    const violation = { invariant, message: '', event: 0, at: 0, node: null, facts: [] };
    return () => assertListed(violation, world, checksProgress);
  };
  expect(asserting('raft/election-safety')).not.toThrow();
  expect(asserting(PROGRESS, true)).not.toThrow();
  expect(asserting(PROGRESS)).toThrow('simulator bug');
  expect(asserting('raft/liveness', true)).toThrow('simulator bug');
});

slow('a regression file fails no test that skips its invariant', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'raft.yaml');
  writeFileSync(file, JSON.stringify({ ...raft, mutants: ['quota-leak'], seed: 1 }));
  const kept = ['--regressions', join(folder, 'kept'), '--out', `${folder}/`, '--jobs', '1'];
  const codeOf = async (...flags: string[]): Promise<number> =>
    (await cli(['search', file, '--skip', 'raft/liveness', ...kept, ...flags])).code;
  expect(await codeOf('--strategy', 'stalls', '--runs', '100')).toBe(1);
  expect(await codeOf('--runs', '2')).toBe(1);
  expect(await codeOf('--runs', '2', '--skip', PROGRESS)).toBe(0);
});
