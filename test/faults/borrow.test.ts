/** A lie that is made of a true message is wrong in one thing. */
import { expect, test } from 'vitest';
import { flattened, Forms, inPlaceOf, nested, spoiledVersions } from '../../sim/faults/index.ts';
import { omissionsOf, type Part } from '../../sim/faults/index.ts';

const by = (id: string) => ({ id, signature: { signer: id, tag: 7 } });
const proof = { header: { view: 0, hash: 'a' }, sender: by('n1'), prepares: [by('n2'), by('n3')] };
const bare = { type: 'ViewChange', header: { height: 1, view: 1 }, sender: by('n4') };
const locked = { ...bare, header: { ...bare.header, proof }, block: 'a' };

/** The omissions of a message that fit the true messages, or those that do not. */
function omitted(message: Part, truths: readonly Part[], fits: boolean) {
  const forms = new Forms(truths);
  return omissionsOf('n4', flattened(message)).filter(
    (one) => forms.fits(nested(one.message)) === fits,
  );
}

test('only a field that some true message lacks is left out of a well-formed lie', () => {
  const omissions = omitted(locked, [bare, locked], true);
  expect(omissions.map(({ message }) => nested(message))).toEqual([
    { ...bare, block: 'a' },
    { ...bare, header: locked.header },
  ]);
  expect(omitted(locked, [locked], true)).toEqual([]);
  const nulls = omitted(locked, [locked, { ...bare, block: null }], true);
  expect(nulls.map(({ message }) => nested(message))).toContainEqual({ ...locked, block: null });
});

test('a malformed lie lacks a field that all true messages have', () => {
  const omissions = omitted(locked, [bare, locked], false);
  const paths = ['header.height', 'header.view', 'sender.id', 'sender.signature'];
  const absent = omissions.filter(({ message }) => !Object.values(message).includes(null));
  expect(absent.map(({ path }) => path)).toEqual(paths);
});

test.each([
  [
    { messageType: 1, view: 1, hash: 'a' },
    { messageType: 2, view: 1 },
  ],
  [{ vote: { view: 1, hash: 'a' } }, { timeout: { view: 1 } }],
])('no field of %j is optional because %j lacks it', (...bodies) => {
  const [vote = {}, timeout = {}] = bodies.map(($body) => ({ type: 'Message', $body }));
  expect(omitted(vote, [vote, timeout], true)).toEqual([]);
});

test('evidence is spoiled by bad signatures, by one signer twice, or by its absence', () => {
  const versions = spoiledVersions('n4', flattened(locked));
  const lists = versions
    .filter(({ path }) => path === 'header.proof.prepares')
    .map(({ message }) => (nested(message) as typeof locked).header.proof.prepares);
  const invalid = (id: string) => ({ id, signature: { signer: id, tag: 0 } });
  expect(lists).toEqual([[invalid('n2'), invalid('n3')], [by('n2'), by('n2')], []]);
});

test('a borrowed message takes the positions of the true one', () => {
  const truth = flattened({ ...bare, header: { height: 1, view: 2 } });
  const moved = nested(inPlaceOf(flattened(locked), truth));
  expect(moved).toEqual({ ...locked, header: { ...locked.header, view: 2 } });
});
