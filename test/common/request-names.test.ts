/** How reports name a request. */
import { expect, test } from 'vitest';
import { describeValue } from '../../protocols/multi-paxos/invariants/cluster.ts';

test.each([
  ['c1', 'put value=15 of c1/6'],
  ['script', "put value=15 from the scenario's request 6"],
])('a request of %s', (client, text) => {
  const request = { client, sequence: 6, stamp: 0, command: { type: 'put', value: 15 } };
  expect(describeValue({ request })).toBe(text);
});
