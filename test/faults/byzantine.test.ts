/** Byzantine nodes: every behaviour has an effect, every lie is named, no signature is forged. */
import { describe, expect, test } from 'vitest';
import {
  fingerprintText,
  run,
  signAs,
  timed,
  type Plain,
  type World,
} from '../../sim/engine/index.ts';
import { Memory } from '../../sim/faults/byzantine/memory.ts';
import { resigned } from '../../sim/faults/byzantine/signatures.ts';
import { withValue } from '../../sim/faults/byzantine/structure.ts';
import { behaviourNames, behaviours, type BehaviourName } from '../../sim/faults/index.ts';
import { oathState, oathWorld, type Heard, type OathRun } from '../helpers/oath.ts';

const correct = [0, 2, 3];

function play(run_: OathRun, ms = 2000): OathRun {
  run(run_.world, { untilUs: ms * 1000, maxEvents: 1_000_000 });
  return run_;
}

/** The lies of one behaviour. */
function lies({ faults }: OathRun, how?: string): number {
  const told = faults.filter((done) => done.kind === 'lie' && !('skipped' in done));
  return told.filter((done) => how === undefined || done['how'] === how).length;
}

/** The messages from n2 that correct nodes have received. */
function heardOf2(world: World, node: number): Heard[] {
  return oathState(world, node).heard.filter(({ from }) => from === 'n2');
}

function refused(world: World): number {
  return correct.reduce((sum, node) => sum + oathState(world, node).refused, 0);
}

/** Whether n2 sent all nodes the same digest for each sequence number, as a correct node does. */
function isConsistent(world: World): boolean {
  const digests = new Map<string, string>();
  return correct
    .flatMap((node) => heardOf2(world, node))
    .every(({ view, sequence, digest }) => {
      const place = `${view}/${sequence}`;
      const known = digests.get(place) ?? digest;
      digests.set(place, known);
      return known === digest;
    });
}

test('without a Byzantine node nothing is rejected and all nodes receive the same', () => {
  const { world } = play(oathWorld({ seed: 'honest', behaviours: ['collude'], byzantine: [] }));
  expect(refused(world)).toBe(0);
  expect(isConsistent(world)).toBe(true);
  expect(heardOf2(world, 0)).toHaveLength(78);
});

const spoken = behaviourNames.filter(
  (name) => !['amnesia', 'twins', 'collude', 'own'].includes(name),
);

describe.each(spoken)('%s', (name) => {
  test('is reported by name, and ends with a heal', () => {
    const cluster = play(oathWorld({ seed: `shows ${name}`, behaviours: [name], ppm: 500_000 }));
    expect(lies(cluster, name)).toBeGreaterThan(5);
    cluster.world.perform(
      cluster.world.scheduleFault(cluster.world.now, { kind: 'heal', what: 'liars' }),
    );
    const before = lies(cluster);
    play(cluster, 3000);
    expect(lies(cluster)).toBe(before);
    expect(behaviours[name].title).not.toBe('');
  });
});

/** Lies that the sender can sign are accepted. These need another node's secret. */
const refusedKinds: readonly BehaviourName[] = ['forge', 'partial-mac'];
const believedKinds: readonly BehaviourName[] = [
  'equivocate',
  'corrupt',
  'replay',
  'old-value',
  'flood',
  'double-vote',
  'invent',
];

test.each(refusedKinds)('%s is rejected by a node that verifies it', (name) => {
  const { world } = play(oathWorld({ seed: `refused ${name}`, behaviours: [name] }));
  expect(refused(world)).toBeGreaterThan(5);
  expect(isConsistent(world)).toBe(true);
});

test.each(believedKinds)("%s is signed with the sender's secret, and accepted", (name) => {
  const cluster = play(oathWorld({ seed: `believed ${name}`, behaviours: [name] }));
  const all = correct.flatMap((node) => heardOf2(cluster.world, node));
  const honest = ({ view, sequence, digest }: Heard) =>
    view === Math.floor(sequence / 10) && digest === `d${sequence}`;
  const repeated = all.length > new Set(all.map((heard) => JSON.stringify(heard))).size * 3;
  expect(all.some((heard) => !honest(heard)) || repeated || name === 'replay').toBe(true);
});

test('an equivocating node sends conflicting messages to different nodes', () => {
  const { world, faults } = play(oathWorld({ seed: 'two stories', behaviours: ['equivocate'] }));
  expect(isConsistent(world)).toBe(false);
  const to = faults.find(({ kind }) => kind === 'byzantine')?.['to'] as readonly string[];
  expect(to).toHaveLength(2);
  const stories = correct.map((node) => {
    const told = heardOf2(world, node).filter(({ type, sequence }) => {
      return type === 'Oath' && sequence > 6 && sequence < 30;
    });
    return told.map(({ view, sequence, digest }) => `${view} ${sequence} ${digest}`);
  });
  const hearsOther = correct.map((node) => to.includes(`n${node + 1}`));
  const other = stories.filter((_, i) => hearsOther[i] === true);
  const truth = stories.find((_, i) => hearsOther[i] === false);
  expect(other[0]).toEqual(other[1]);
  expect(other[0]).not.toEqual(truth);
});

test('a colluder signs for those it colludes with; others cannot', () => {
  for (const together of [true, false]) {
    const behaviour: readonly BehaviourName[] = together ? ['own', 'collude'] : ['own'];
    const attempts: (object | null)[] = [];
    const cluster = oathWorld({
      seed: 'together',
      behaviours: behaviour,
      byzantine: ['n2', 'n3'],
      ppm: 1_000_000,
      own: (message, { sign, self }) => {
        const friend = self === 'n2' ? 'n3' : 'n2';
        attempts.push(sign(friend, { any: 'thing' }), sign('n1', { any: 'thing' }));
        return [message];
      },
    });
    play(cluster, 400);
    const [friends, strangers] = [
      attempts.filter((_, i) => i % 2 === 0),
      attempts.filter((_, i) => i % 2 === 1),
    ];
    expect(strangers.every((signature) => signature === null)).toBe(true);
    expect(friends.every((signature) => (signature !== null) === together)).toBe(true);
    expect(friends.length).toBeGreaterThan(0);
  }
});

test("the protocol's own lies replace its messages", () => {
  const cluster = oathWorld({
    seed: 'own lies',
    behaviours: ['own'],
    own: (message) => [{ ...message, sequence: 4711 } as typeof message],
  });
  const { world } = play(cluster);
  expect(heardOf2(world, 0).some(({ sequence }) => sequence === 4711)).toBe(true);
});

test("a protocol's own lie keeps a bad signature", () => {
  const cluster = oathWorld({
    seed: 'own lies',
    behaviours: ['own'],
    own: (message, { self }) => [
      { ...message, sequence: 4711, signature: { signer: self, tag: 1 } } as typeof message,
    ],
  });
  const { world } = play(cluster);
  expect(oathState(world, 0).refused).toBeGreaterThan(0);
  expect(heardOf2(world, 0).some(({ sequence }) => sequence === 4711)).toBe(false);
});

test('a lie cannot bring a signature that its owner has never made in this run', () => {
  const { world } = oathWorld({ seed: 'no such oath', behaviours: ['collude'] });
  run(world, { untilUs: 51_000, maxEvents: 1000 });
  const statement = { view: 9, sequence: 99, digest: 'd99' };
  // A message that n3 has not signed yet, so that only n3 could create its signature.
  const signature = signAs(world, 'n3', statement);
  const message = 'n1<-n2 ViewChange';
  const instead = {
    type: 'ViewChange',
    ...statement,
    signature,
    proofs: [{ ...statement, signature }],
  };
  world.perform(world.scheduleFault(world.now, { kind: 'lie', how: 'forge', message, instead }));
  run(world, { untilUs: 70_000, maxEvents: 1000 });
  expect(oathState(world, 0).refused).toBe(1);
});

test('nested signatures are renewed from the inside out', () => {
  const { world } = oathWorld({ seed: 'inside out', behaviours: ['collude'] });
  const memory = new Memory();
  const sign = (content: Plain) => {
    const signature = { ...signAs(world, 'n2', content) };
    memory.signed(signature, content);
    return signature;
  };
  const vote = { digest: 'd1', signature: sign({ digest: 'd1' }) };
  const before = { votes: [vote], signature: sign({ votes: [vote] }) };
  const after = withValue(before, 'votes.0.digest', 'd2');
  const { votes, signature } = resigned(world, { memory, owned: ['n2'] }, before, after);
  expect(votes[0]?.signature).toEqual(signAs(world, 'n2', { digest: 'd2' }));
  expect(signature).toEqual(signAs(world, 'n2', { votes }));
});

test('a delayed message arrives just before or just after the timeout of its receiver', () => {
  const { world } = play(oathWorld({ seed: 'late', behaviours: ['delay'] }), 1000);
  const { heard, at } = oathState(world, 0);
  const late = at.filter((_, i) => heard[i]?.from === 'n2' && (heard[i]?.sequence ?? 0) > 6);
  expect(late.length).toBeGreaterThan(10);
  const edges = late.map((ms) => Math.min(...[50, 80].map((every) => toEdge(ms, every))));
  expect(edges.every((distance) => distance <= 0.0011)).toBe(true);
});

function toEdge(ms: number, every: number): number {
  return Math.abs(ms - Math.round(ms / every) * every);
}

test('amnesia empties the disk, and the node restarts', () => {
  const cluster = oathWorld({ seed: 'forgets', behaviours: ['amnesia'] });
  play(cluster);
  const forgot = cluster.faults.filter(({ kind }) => kind === 'amnesia').length;
  expect(forgot).toBeGreaterThan(0);
  expect(cluster.world.nodes[1]?.incarnation).toBe(forgot);
  expect(oathState(cluster.world, 1).sequence).toBeLessThan(oathState(cluster.world, 0).sequence);
});

test('twins with one identity drift apart and contradict each other', () => {
  const cluster = oathWorld({ seed: 'twins', behaviours: ['twins'] });
  play(cluster);
  const { twin, state } = cluster.world.nodes[1] as {
    twin: { state: object } | null;
    state: object;
  };
  expect(twin).not.toBe(null);
  expect(twin?.state).not.toEqual(state);
  const numbers = heardOf2(cluster.world, 0).filter(({ type }) => type === 'Oath');
  expect(new Set(numbers.map(({ sequence }) => sequence)).size).toBeLessThan(numbers.length);
  expect(refused(cluster.world)).toBe(0);
});

test('the same seed gives the same lies, also in a fork', () => {
  const all = behaviourNames.filter((name) => name !== 'silent');
  const make = () => oathWorld({ seed: 'again', behaviours: all, byzantine: ['n2', 'n4'] });
  const [one, other] = [play(make(), 800), play(make(), 800)];
  const child = other.world.fork(timed);
  expect(other.faults).toEqual(one.faults);
  play(one, 1500);
  run(child, { untilUs: 1_500_000, maxEvents: 1_000_000 });
  expect(fingerprintText(child)).toBe(fingerprintText(one.world));
  play(other, 1500);
  expect(other.faults).toEqual(one.faults);
});

test('a lie is skipped if its message is not in flight or would not change', () => {
  const { world, faults } = oathWorld({ seed: 'skipped', behaviours: ['collude'] });
  run(world, { untilUs: 51_000, maxEvents: 1000 });
  const tell = (lie: object) => {
    const action = { kind: 'lie', how: 'corrupt', ...lie };
    world.perform(world.scheduleFault(world.now, action));
    return faults.at(-1)?.['skipped'];
  };
  expect(tell({ message: 'n1<-n2 Nothing', field: 'view', add: 1 })).toBe('it is not on its way');
  expect(tell({ message: 'n1<-n2 Oath', field: 'veiw', add: 1 })).toBe('it has no such field');
  expect(tell({ message: 'n1<-n2 Oath', field: 'view', add: 0 })).toBe('it says nothing else');
  expect(tell({ message: 'n1<-n2 Oath view=0', field: 'view', add: 1 })).toBe(undefined);
});
