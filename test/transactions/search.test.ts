/** A search of the correct protocol: messages from before a shard's restart change nothing. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subjectOf } from '../../sim/run/subject.ts';
import { catalogue } from '../../sim/registry/catalogue.ts';
import { crashes, explore, exploreBatch, only } from '../../sim/search/index.ts';

// Run 2,361 of this seed once committed half of a transaction. Its first step was duplicated after
// a crash, and restarted it at a shard that had forgotten the second step.
test('a first step that comes again after a crash does not make a transaction lose others', () => {
  const file = 'scenarios/transactions/two-phase-commit.yaml';
  const search = searchOf(subjectOf(readFileSync(file, 'utf8'), file, catalogue), { seed: '2' });
  expect(exploreBatch(search, 2048, 2500).found).toBeNull();
  expect(exploreBatch(search, 0, 512).found).toBeNull();
});

const crashing = (protocol: string) => `
name: nodes crash one by one, and all messages arrive in time
protocol: ${protocol}
cluster_config: { nodes: 3 }
workload: { clients: 2 }
`;

// Run 867 of this seed: a participant that had been down for the decision once aborted alone.
test('crashes at any event do not make three-phase commit decide twice, or block', () => {
  const subject = subjectOf(crashing('three-phase-commit'), 'test.yaml', catalogue);
  expect(exploreBatch(searchOf(subject, { seed: '1' }), 0, 1024).found).toBeNull();
});

test('crashes at any event soon make two-phase commit block', () => {
  const text = `${crashing('two-phase-commit')}invariants: [transactions/non-blocking]\n`;
  const subject = subjectOf(text, 'test.yaml', catalogue);
  const { found } = explore(searchOf(subject, { seed: '1', portfolio: only(crashes) }), {
    runs: 1000,
  });
  expect(found?.violation.invariant).toBe('transactions/non-blocking');
});
