/** A schedule of the released version names messages by hashes, and some messages have changed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';

const text = readFileSync(new URL('./hashed-steps.yaml', import.meta.url), 'utf8');
const seed = 'museum 4/3';

test('it leads to the violation that it led to', () => {
  expect(runText(text, seed).violation?.invariant).toBe('transactions/validity');
});

test('a wrong hash of a message that has not changed is refused', () => {
  expect(() => runText(text.replace('Prepared#b', 'Prepared#c'), seed)).toThrow('step 6:');
});

test('an earlier hash does not choose between different messages', () => {
  const two = `name: two steps on one link
protocol: two-phase-commit
options: { shards: [n2] }
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
schedule:
  - request n1 put x 1
  - request n1 put y 2
  - n2<-n1 Execute#99b60cb1
`;
  expect(() => runText(two, seed)).toThrow('step 2:');
  expect(() => runText(two.replace('  - request n1 put y 2\n', ''), seed)).not.toThrow();
});
