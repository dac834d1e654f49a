/** A lie fits a true message of its kind, if a field is named like a kind. */
import { expect, test } from 'vitest';
import { envelopeOf } from '../../sim/classes/messages.ts';
import type { Plain } from '../../sim/engine/index.ts';
import { Forms, type Part } from '../../sim/faults/index.ts';

type Layout = (kind: string | number, fields: object) => unknown;

const LAYOUTS: Record<string, Layout> = {
  type: (type, fields) => ({ type, ...fields }),
  kind: (kind, fields) => ({ kind, ...fields }),
  'a wrapped record': (kind, fields) => ({ type: 'consensus', payload: { kind, ...fields } }),
  'a field beside the type': (phase, fields) => ({ type: 'consensus', phase, ...fields }),
};

function fitsIn(layout: Layout, kinds: readonly [string, string] | readonly [number, number]) {
  const message = (...said: Parameters<Layout>) => envelopeOf(layout(...said) as Plain);
  const forms = new Forms(
    [
      message(kinds[0], { view: 1, block: 'x=1' }),
      message(kinds[1], { view: 1, digest: 'c0ffee' }),
    ],
    true,
  );
  return (...said: Parameters<Layout>): boolean => forms.fits(message(...said));
}

test.each(Object.entries(LAYOUTS))('the kind is in %s', (_name, layout) => {
  const fits = fitsIn(layout, ['Propose', 'Vote']);
  expect(fits('Vote', { view: 7, digest: 'c0ffee' })).toBe(true);
  expect(fits('Propose', { view: 1, digest: 'c0ffee' })).toBe(false);
  expect(fits('Vot1', { view: 1, digest: 'c0ffee' })).toBe(false);
  expect(fits('Vote', { view: 'x', digest: 'c0ffee' })).toBe(false);
});

test.each(Object.entries(LAYOUTS))('the kind is a number or a code in %s', (_name, layout) => {
  const vote = { view: 2, digest: 'c0ffee' };
  const byNumber = fitsIn(layout, [1, 2]);
  expect([1, 2, 3].map((kind) => byNumber(kind, vote))).toEqual([false, true, false]);
  const byCode = fitsIn(layout, ['p1a', 'p1b']);
  expect(['p1a', 'p1b', 'p1c'].map((kind) => byCode(kind, vote))).toEqual([false, true, false]);
});

test("a class's digest, request or large number may be new", () => {
  const forms = new Forms([{ type: 'A', digest: '9a41b7c2', text: 'x=1', value: 10_001 }], true);
  expect(forms.fits({ type: 'A', digest: '9a41b7c3', text: 'x=2', value: 10_002 })).toBe(true);
});

test.each<[Part, Part]>([
  [{ type: 'Propose', x: 7 }, { x: 8 }],
  [{ type: 'consensus', t: 1, value: 7 }, { value: 8 }],
  [{ type: 'Message', t: 1, value: 'red' }, { value: 'blue' }],
])('the small value in %j may be new', (truth, change) => {
  expect(new Forms([truth], true).fits({ ...truth, ...change })).toBe(true);
});

test('a certificate may hold a vote of another kind, and a value may be new', () => {
  const vote = (type: string, digest = 'c0ffee') => ({ type, digest });
  const forms = new Forms([vote('precommit'), { type: 'proposal', proof: [vote('prevote')] }]);
  expect(forms.fits({ type: 'proposal', proof: [vote('precommit', 'c0ffef')] })).toBe(true);
  expect(forms.fits({ type: 'proposal', proof: [vote('proposal')] })).toBe(false);
});

test.each<[string, unknown[], unknown]>([
  ['lacks a field with a digit', [{ view: 1, sha256: 'c0ffee' }], { view: 1 }],
  ['is a shorter tuple', [['vote', 1]], []],
  [
    'has text in a BigInt',
    [{ view: { $: 'bigint', value: '1' } }],
    { view: { $: 'bigint', value: 'x' } },
  ],
  [
    'has the fields of another short kind',
    [
      { type: 'bft', body: { t: 'P', view: 1 } },
      { type: 'bft', body: { t: 'PP', block: 'x=1' } },
    ],
    { type: 'bft', body: { t: 'PP', view: 1 } },
  ],
])('a message that %s does not fit', (_what, truths, lie) => {
  const messages = truths.map((one) => envelopeOf(one as Plain));
  const forms = new Forms(messages);
  expect(messages.every((one) => forms.fits(one))).toBe(true);
  expect(forms.fits(envelopeOf(lie as Plain))).toBe(false);
});

const wrapped = (payload: unknown) => ({ type: 'consensus', payload });

test.each<[string, Part[], Part]>([
  ['no key for its kind', [wrapped({ p1a: { view: 1 } })], wrapped({})],
  ['an empty pair of kind and body', [wrapped([1, { view: 1 }])], wrapped([])],
])('a wrapped message with %s does not fit', (_what, truths, lie) => {
  const forms = new Forms(truths, true);
  expect([...truths, lie].map((one) => forms.fits(one))).toEqual([
    ...truths.map(() => true),
    false,
  ]);
});

test('a code in optional evidence does not make the fields beside it necessary', () => {
  const proof = { t: 1, view: 0 };
  const bare = { type: 'ViewChange', view: 1 };
  const forms = new Forms([bare, { ...bare, proof, block: 'x=1' }], true);
  expect(forms.fits({ ...bare, proof })).toBe(true);
});
