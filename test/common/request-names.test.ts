/** How reports name a request. */
import { expect, test } from 'vitest';
import { withSender } from '../../protocols/common/index.ts';

test.each([
  ['c1', 'put value=15 of c1/6'],
  ['script', "put value=15 from the scenario's request 6"],
])('a request of %s', (client, text) => {
  expect(withSender('put value=15', { client, sequence: 6 })).toBe(text);
});
