/**
 * The adversary finds flaws from a protocol alone, blames no correct one, and bounds its memory.
 */
import { expect, test } from 'vitest';
import { timed, type Effects } from '../../sim/engine/index.ts';
import { subject, type Subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { Dice } from '../../sim/search/attack/dice.ts';
import { Conflicts } from '../../sim/search/adversary/conflicts.ts';
import { drain } from '../../sim/search/strategies/timed.ts';
import { Explorer } from '../../sim/search/adversary/explorer.ts';
import { adversary } from '../../sim/search/adversary/index.ts';
import { Knowledge } from '../../sim/search/adversary/knowledge.ts';
import { Library, LIBRARY_BYTES } from '../../sim/search/adversary/library.ts';
import { Position } from '../../sim/search/adversary/position.ts';
import { weightOfValue } from '../../sim/search/turns/weight.ts';
import { Store, STORE_BYTES } from '../../sim/search/adversary/store.ts';
import { attack, explore, only, SearchContext, SHARED_SEED } from '../../sim/search/index.ts';
import { Origin } from '../../sim/search/light/index.ts';
import { runsToFind } from '../helpers/finds.ts';
import { notaries } from '../helpers/notary.ts';
import { slow } from '../helpers/slow.ts';

function contextOf(target: Subject): SearchContext {
  const { makeWorld, scope } = searchOf(target, { seed: '1' });
  return new SearchContext(makeWorld, scope, SHARED_SEED);
}

function foundIn(target: Subject, runs: number, strategy = adversary) {
  return explore(searchOf(target, { seed: '1', portfolio: only(strategy) }), { runs }).found;
}

slow.each(['small quorum', 'repeated signer', 'one valid vote'] as const)(
  'it finds the flaw "%s", although nodes sign digests',
  (flaw) => expect(foundIn(notaries(4, flaw), 200)?.violation.invariant).toBe('notary/agreement'),
);

slow('`attack` signs digests too', () => {
  const found = foundIn(notaries(4, 'repeated signer'), runsToFind(200), attack);
  expect(found?.violation.invariant).toBe('notary/agreement');
});

slow('two Byzantine nodes among seven complete a quorum together', () => {
  const found = foundIn(notaries(7, 'small quorum'), 200);
  const links = found?.steps.flatMap(({ fault }) => fault?.['message'] ?? []) as string[];
  expect(found?.violation.invariant).toBe('notary/agreement');
  expect(new Set(links.map((link) => link.split('<-')[1])).size).toBe(2);
});

slow('it finds a flaw over FIFO links', () => {
  const fifo = { network_assumptions: { byzantine: true, fifo: true } };
  expect(foundIn(notaries(4, 'repeated signer', fifo), 200)).not.toBeNull();
});

slow.each([4, 7])('%i correct nodes withstand it', (nodes) => {
  expect(foundIn(notaries(nodes, 'none'), 10)).toBeNull();
});

slow('PBFT withstands it, because no Byzantine node poses as a client', () => {
  const pbft = subject({
    protocol: 'pbft',
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    workload: { clients: 2, operations: 'register' },
  });
  expect(foundIn(pbft, 64)).toBeNull();
});

slow.each([4, 7])('each of %i nodes lies about equally often', (nodes) => {
  const context = contextOf(notaries(nodes, 'none'));
  const worlds = Array.from({ length: 400 }, (_, run) => context.copy(run, timed));
  const fair = (worlds.length * Math.floor((nodes - 1) / 3)) / nodes;
  for (let node = 0; node < nodes; node++) {
    expect(worlds.filter((world) => world.isByzantine(node)).length).toBeGreaterThan(0.7 * fair);
  }
});

test('a node that is behind is no conflict, but a fork is', () => {
  const conflicts = new Conflicts([], ['head']);
  const about = (block: string) => ({ type: 'Vote', block });
  conflicts.learn(about('root'), null);
  for (const child of ['left', 'right']) conflicts.learn(about(child), about('root'));
  const cellsOf = (...heads: string[]) =>
    conflicts.cellsOf(heads.map((head) => ({ state: { head }, epoch: 0, hasDecided: false })));
  expect(cellsOf('root', 'left')).toEqual(cellsOf('left', 'left'));
  expect(cellsOf('right', 'left')).not.toEqual(cellsOf('left', 'left'));
});

test('a lie keeps the types of true messages', () => {
  const library = new Library();
  const vote = (lock: unknown) => ({ type: 'Vote', lock });
  library.add(0, 0, vote({ round: 1 }), 1, new Dice(1));
  const locks = [{ round: 7 }, null, {}, { round: 'x' }];
  expect(locks.map((lock) => library.forms.fits(vote(lock)))).toEqual([true, false, false, false]);
});

test('the library and the store stay within their limits', () => {
  const context = contextOf(notaries(4, 'none'));
  const origin = new Origin(context.copy(0, timed), context.scope);
  const knowledge = new Knowledge(origin.world);
  const store = new Store(knowledge);
  const { library, dice } = knowledge;
  for (let i = 0; i < 8; i++) library.add(0, i, { type: 'Large' }, LIBRARY_BYTES / 4, dice);
  const large = Object.assign(Position.initial(knowledge, origin), {
    measure: () => STORE_BYTES / 4,
  });
  for (let i = 0; i < 8; i++) store.offer(large);
  expect([library.bytes, store.bytes]).toEqual([LIBRARY_BYTES, STORE_BYTES]);
});

test('a cyclic value is too large', () => {
  const cycle: unknown[] = [];
  cycle.push(cycle, cycle);
  expect(weightOfValue(cycle, 1_000_000)).toBe(Infinity);
});

slow('large states count against the budget of a run', () => {
  type Out = Effects<{ type: 'Grow' }, never>;
  const grow = (state: { items: number[] }, effects: Out): object => {
    state.items = state.items.concat(Array.from({ length: 5000 }, () => 0));
    effects.send(effects.self, { type: 'Grow' });
    return state;
  };
  const protocol = {
    name: 'growing',
    start: (_durable: unknown, _options: unknown, effects: Out) => grow({ items: [] }, effects),
    onMessage: {
      Grow: (state: never, _from: string, _it: unknown, out: Out) => void grow(state, out),
    },
    onTimer: {},
    onRequest() {},
    observe: () => ({ role: 'any', epoch: 0, leads: false, decided: 0, applied: 0, log: null }),
  };
  const four = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: true } };
  const context = contextOf(
    subject({ protocol: './growing.ts', ...four }, { protocol, invariants: [] }),
  );
  const explorer = new Explorer(context, context.copy(0, timed));
  expect(drain(explorer.run(new Dice(1), 2000)).violation).toBeNull();
  expect(explorer.knowledge.steps).toBeLessThan(1000);
});
