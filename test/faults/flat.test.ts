/** Lies read every usual layout of a message as one flat record, and can undo that. */
import { expect, test } from 'vitest';
import { flattened, nested, signatureOf, type Part } from '../../sim/faults/index.ts';
import { ownName } from '../../sim/faults/byzantine/structure.ts';

const signature = { signer: 'n2', tag: 5 };
const header = { messageType: 2, height: 1, view: 0, hash: 'c0ffee' };
const block = { height: 1, request: 'a' };
const sender = { publicKey: 'key of n2', signature };
const FIELDS = 'messageType height view hash';

test.each<[Part, string]>([
  [{ type: 'Vote', header, signature }, `type ${FIELDS} signature`],
  [{ type: 'Vote', header, sender, block }, `type ${FIELDS} publicKey signature block`],
  [
    { type: 'Message', $body: { content: { header, sender }, block } },
    `type ${FIELDS} publicKey signature block`,
  ],
  [{ type: 'Vote', view: 1, block, sender }, 'type view block publicKey signature'],
])('%j has the fields %s', (message, names) => {
  const flat = flattened(message);
  expect(Object.keys(flat).map(ownName).join(' ')).toBe(names);
  expect(signatureOf(flat)).toBe(signature);
  expect(JSON.stringify(nested(flat))).toBe(JSON.stringify(message));
});

test('evidence is flat too, and stays apart from the message that quotes it', () => {
  const proof = { header, sender, prepares: [sender] };
  const message = { type: 'ViewChange', header: { height: 1, view: 1, proof }, sender };
  const [, , , flatProof] = Object.values(flattened(message));
  expect(signatureOf(flatProof)).toBe(signature);
  expect(nested(flattened(message))).toEqual(message);
});

test('a flat message stays the same object', () => {
  const vote = { type: 'Vote', view: 1, value: 'a', signature };
  const message = { type: 'Proof', view: 1, certificate: { first: vote, others: [vote] } };
  expect(flattened(message)).toBe(message);
});
