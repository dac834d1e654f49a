/** Which fields count as the labels of nodes. */
import { expect, test } from 'vitest';
import { Labels } from '../../sim/faults/byzantine/labels.ts';

const NODES = ['n1', 'n2', 'n3', 'n4'];

// Each row has the values that n1, n2, … have sent, and what n4 says in place of n1's value.
test.each([
  ['a number from 0', 'replica', [[0]], 3],
  ['a number from 1', 'replica', [[1]], 4],
  ['a numbered name', 'replica', [['r0']], 'r3'],
  ['a port', 'replica', [[5001], [5002]], 5004],
  ['a key', 'replica', [['ab'], ['cd'], [], ['ef']], 'ef'],
  ['a label that is called an index', 'replicaIndex', [[0], [1]], 3],
  ['not a key that n4 has not shown', 'replica', [['ab'], ['cd']], 'ab'],
  ['not the view of one node', 'view', [[0]], 0],
  ['not any number of one node', 'size', [[7]], 7],
  ['not a value that two nodes share', 'low', [[0], [0]], 0],
  ['not a value that changes', 'low', [[0, 2], [1]], 0],
])('%s', (_name, field, sent, expected) => {
  const labels = new Labels(NODES);
  for (const [node, values] of sent.entries()) {
    for (const value of values) labels.saw(node, { [field]: value });
  }
  expect(labels.renamed(field, sent[0]?.[0], 'n1', 'n4')).toBe(expected);
});

test('a message that is passed on or quoted says nothing about its sender', () => {
  const labels = new Labels(NODES);
  labels.saw(0, { replica: 0 });
  labels.saw(1, { replica: 0, signature: { signer: 'n1', tag: 1 } });
  labels.saw(2, { replica: 2, quoted: { replica: 0 }, proof: [{ replica: 1 }] });
  expect(labels.renamed('replica', 0, 'n1', 'n2')).toBe(1);
});

test('a fork learns on its own', () => {
  const labels = new Labels(NODES);
  labels.saw(0, { replica: 0 });
  labels.fork().saw(1, { replica: 0 });
  expect(labels.nodeIn('replica', 3)).toBe('n4');
});
