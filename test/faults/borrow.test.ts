/** A lie that is made of a true message is wrong in one thing. */
import { expect, test } from 'vitest';
import { flattened, inPlaceOf, nested, Shapes, spoiledVersions } from '../../sim/faults/index.ts';

const by = (id: string) => ({ id, signature: { signer: id, tag: 7 } });
const proof = { header: { view: 0, hash: 'a' }, sender: by('n1'), prepares: [by('n2'), by('n3')] };
const bare = { type: 'ViewChange', header: { height: 1, view: 1 }, sender: by('n4') };
const locked = { ...bare, header: { ...bare.header, proof }, block: 'a' };

function shapesOf(...messages: object[]): Shapes {
  const shapes = new Shapes();
  for (const message of messages) shapes.add(flattened({ ...message }));
  return shapes;
}

test('only a field that some true message lacks is left out of a well-formed lie', () => {
  const omissions = shapesOf(bare, locked).wellFormedOmissions(flattened(locked), 'n4');
  expect(omissions.map(({ message }) => nested(message))).toEqual([
    { ...bare, block: 'a' },
    { ...bare, header: locked.header },
  ]);
  expect(shapesOf(locked).wellFormedOmissions(flattened(locked), 'n4')).toEqual([]);
});

test('a malformed lie lacks a field that all true messages have', () => {
  const omissions = shapesOf(bare, locked).malformedOmissions(flattened(locked), 'n4');
  const paths = ['header.height', 'header.view', 'sender.id', 'sender.signature'];
  expect(omissions.map(({ path }) => path)).toEqual(paths);
});

test.each([
  [
    { messageType: 1, view: 1, hash: 'a' },
    { messageType: 2, view: 1 },
  ],
  [{ vote: { view: 1, hash: 'a' } }, { timeout: { view: 1 } }],
])('no field of %j is optional because %j lacks it', (...bodies) => {
  const [vote = {}, timeout = {}] = bodies.map(($body) => ({ type: 'Message', $body }));
  expect(shapesOf(vote, timeout).wellFormedOmissions(flattened(vote), 'n4')).toEqual([]);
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
