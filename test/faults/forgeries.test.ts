/** Forgeries of a certificate: what becomes of the votes of other nodes when a claim changes. */
import { expect, test } from 'vitest';
import { isEqual } from '../../sim/engine/index.ts';
import { rewritten, type Claim } from '../../sim/faults/byzantine/edits/rewrite.ts';
import { agreeing, agrees, asOwn, forgeryAgainst, EDITS, movedTo } from '../../sim/faults/index.ts';
import { Forger, SeenParts, wordOf, type Part } from '../../sim/faults/index.ts';
import { oathWorld } from '../helpers/oath.ts';
import { everyOutcome, property } from '../models/property.ts';

const { world } = oathWorld({ seed: 'forgeries', behaviours: [] });

/** Its tag names its true content: 100 × view + 10 × signer, and 1 more for the digest `bb`. */
function voteOf(node: number, digest: string, view = 1) {
  const tag = 100 * view + 10 * node + Number(digest === 'bb');
  return { type: 'Vote', view, digest, from: `n${node}`, signature: { signer: `n${node}`, tag } };
}

type Vote = ReturnType<typeof voteOf>;
type Certificate = { view: number; digest: string; votes: Vote[] };

const certificate = {
  type: 'Decide',
  view: 1,
  digest: 'aa',
  votes: [voteOf(1, 'aa'), voteOf(3, 'aa')],
};

function forgerOf(draw: Forger['draw'], ...messages: readonly Part[]): Forger {
  const seen = new SeenParts();
  for (const message of [certificate, ...messages]) seen.add(message);
  return new Forger(world, 1, draw, seen);
}

/** `n1 bb n2/0`: its author, its digest, its signer and its tag. */
const textOf = ({ from, digest, signature }: Vote) =>
  `${from} ${digest} ${signature.signer}/${signature.tag}`;
const edit: Claim['edit'] = (value) => (value === 'aa' ? 'bb' : undefined);

/** The votes for `bb`. n4 has cast one in this view, and n1 in the next. n2 is the attacker. */
test.each<[Claim['flaw'], string[]]>([
  ['missing', []],
  ['doubled', ['n4 bb n4/141']],
  ['nearest', ['n1 bb n1/211']],
  ['unchanged', ['n3 aa n3/130']],
  ['bad-signature', ['n3 bb n3/130']],
  ['own', ['n2 bb n2/0']],
  ['own-key-other-name', ['n3 bb n2/0']],
])('true votes come first, and then the own vote or the flaw %s', (flaw, flawed) => {
  const outcomes = everyOutcome((draw) => {
    const forger = forgerOf(draw, voteOf(4, 'bb'), voteOf(1, 'bb', 2));
    const forged = rewritten(forger, certificate, { edit, flaw }) as Certificate;
    return [forged.digest, ...forged.votes.map(textOf)].join(', ');
  });
  const lists = [['n2 bb n2/0'], flawed].map((rest) => ['bb', 'n4 bb n4/141', ...rest].join(', '));
  expect(new Set(outcomes)).toEqual(new Set(lists));
});

test('a claim may change one field only, or nothing', () => {
  const forger = forgerOf(() => 0);
  expect(rewritten(forger, certificate, { edit, flaw: 'own', within: 'digest' })).toEqual({
    ...certificate,
    digest: 'bb',
  });
  expect(rewritten(forger, certificate, { edit: () => undefined, flaw: 'own' })).toBe(certificate);
});

test('a nested certificate gives way to one that was seen for the new value, or to null', () => {
  const proof = { view: 1, digest: 'aa', votes: [voteOf(1, 'aa')] };
  const other = { view: 2, digest: 'bb', votes: [voteOf(1, 'bb', 2)] };
  const message = { type: 'ViewChange', proof };
  const forger = forgerOf(
    () => 0,
    message,
    { type: 'ViewChange', proof: other },
    { type: 'ViewChange', proof: null },
  );
  expect(rewritten(forger, message, { edit, flaw: 'nearest' })['proof']).toBe(other);
  expect(rewritten(forger, message, { edit, flaw: 'nearest', hides: true })['proof']).toBeNull();
});

const reaches = [
  'another digest',
  'another view',
  'fewer votes',
  'reversed votes',
  'only the votes change',
];

property(
  'a forgery leaves the original alone, and invents no tag',
  { runs: 600, reaches },
  (trial) => {
    const before = structuredClone(certificate);
    const forger = forgerOf(trial.below, voteOf(4, 'bb'), {
      ...certificate,
      view: 2,
      votes: [voteOf(1, 'aa', 2)],
    });
    const forge = trial.below(2) === 0 ? EDITS.claim : EDITS.splice;
    const { view, digest, votes } = forge(forger, certificate) as Certificate;
    expect(certificate).toEqual(before);
    expect(view).toBeGreaterThanOrEqual(0);
    const known = ['n2/0', 'n1/110', 'n3/130', 'n4/141', 'n1/210'];
    expect(votes.filter((vote) => !known.some((tag) => textOf(vote).endsWith(tag)))).toEqual([]);
    const isSame = view === 1 && digest === 'aa';
    trial.reach('another digest', digest !== 'aa');
    trial.reach('another view', view !== 1);
    trial.reach('fewer votes', isSame && votes.length === 1);
    trial.reach('reversed votes', isEqual(votes, certificate.votes.toReversed()));
    trial.reach('only the votes change', isSame && votes.some((vote) => vote.digest !== 'aa'));
  },
);

test('a forgery against a value names one that was seen, or else a damaged one', () => {
  const digestsAfter = (...seen: Part[]) =>
    new Set(
      everyOutcome(
        (draw) => forgeryAgainst(forgerOf(draw, ...seen), voteOf(2, 'aa'), 'aa', false)['digest'],
      ),
    );
  expect(digestsAfter(voteOf(4, 'bb'))).toEqual(new Set(['bb']));
  expect(digestsAfter()).toEqual(new Set(['ab']));
});

test('a message can be made to agree with a vote, moved to its place, or taken over', () => {
  const proposal: Part = { ...voteOf(1, 'aa'), type: 'Propose' };
  const forger = forgerOf(() => 0, proposal);
  const wanted = voteOf(4, 'bb', 2);
  const own = { ...proposal, from: 'n2', signature: { signer: 'n2', tag: 0 } };
  expect(wordOf(forger, { ...wanted, phase: 'p' })).toBe('bb');
  expect(asOwn(forger, proposal)).toEqual(own);
  expect(asOwn(forger, { type: 'Ack', from: 'n3' })).toEqual({ type: 'Ack', from: 'n2' });
  expect(movedTo(forger, own, wanted)).toEqual([{ ...own, view: 2 }]);
  expect(agreeing(forger, proposal, wanted)).toEqual({ ...own, view: 2, digest: 'bb' });
  expect(agreeing(forger, { type: 'Ack', view: 1 }, wanted)).toBeNull();
  const votes = [voteOf(3, 'aa'), voteOf(3, 'bb'), voteOf(3, 'aa', 2)];
  expect(votes.map((vote) => agrees(forger, proposal, vote))).toEqual([true, false, false]);
});

test.each(['aa cc', 'cc aa aa'])('the unsigned entries %s all stay in their places', (digests) => {
  const logOf = (text: string) => ({
    type: 'Log',
    entries: text.split(' ').map((digest) => ({ digest })),
  });
  const outcomes = everyOutcome((draw) =>
    rewritten(forgerOf(draw), logOf(digests), { edit, flaw: 'missing' }),
  );
  for (const outcome of outcomes) expect(outcome).toEqual(logOf(digests.replaceAll('aa', 'bb')));
});
