/** The ledger of Multi-Paxos's invariants equals a plain list of all stores and choices. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { Ledger, type Choice } from '../../protocols/multi-paxos/invariants/ledger.ts';
import type { Value } from '../../protocols/multi-paxos/messages.ts';
import type { WorldView } from '../../sim/engine/index.ts';
import { property, range } from './property.ts';

const SLOTS = 5;
const WINDOW = 2;
const nodeIds = ['n1', 'n2', 'n3', 'n4'];
const acceptors = ['n1', 'n2', 'n3'];
const values = [undefined, ['n2', 'n3', 'n4'], ['n4']].map((next): Value => ({
  request: null,
  origin: 0,
  ...(next && { acceptors: next }),
}));

function worldAt(eventIndex: number): WorldView {
  return {
    nodeIds,
    options: { acceptors, acceptQuorum: null },
    eventIndex,
  } as unknown as WorldView;
}

const effort = { runs: 100, steps: 60, reaches: ['chosen by new acceptors', 'conflict'] };

property('a ledger knows who stores what, and what is chosen', effort, (trial) => {
  const stores: { slot: number; ballot: number; node: number; value: Value; event: number }[] = [];
  const choices = new Map<number, Choice>();
  let ledger = new Ledger(worldAt(0));
  let decided = 0;
  for (const event of range(1, trial.steps)) {
    const world = worldAt(event);
    const slot = trial.between(1, Math.min(SLOTS, decided + WINDOW));
    const ballot = trial.between(1, 3);
    const node = trial.below(nodeIds.length);
    const value = trial.pick(values);
    const storesOf = (wanted: number) =>
      stores.filter((one) => one.slot === slot && one.ballot === wanted);
    const hash = ledger.hash(Number);
    const parent = ledger;
    ledger = ledger.fork();

    let isNews: boolean;
    if (trial.oneIn(4)) {
      const choice: Choice = { ballot, value, node, event, how: 'learned' };
      const first = choices.get(slot) ?? choice;
      isNews = first === choice;
      choices.set(slot, first);
      assert.equal(ledger.choose(slot, choice), first.value === value ? null : first);
    } else {
      const [first] = storesOf(ballot);
      const conflict = first?.value === value ? undefined : first;
      isNews = storesOf(ballot).every((one) => one.node !== node);
      stores.push({ slot, ballot, node, value, event });
      assert.equal(ledger.store(world, node, slot, { ballot, value })?.event, conflict?.event);
      trial.reach('conflict', conflict !== undefined);
    }
    assert.equal(ledger.hash(Number) !== hash, isNews);
    assert.equal(parent.hash(Number), hash);

    ledger.advance(WINDOW, null);
    while (choices.has(decided + 1)) decided++;
    assert.equal(ledger.decided, decided);
    const changes = range(1, slot - WINDOW).map((one) => choices.get(one)?.value.acceptors);
    const voters = changes.findLast((one) => one !== undefined) ?? acceptors;
    assert.deepEqual(ledger.acceptorsAt(slot), voters);
    const stored = range(1, 3).filter((one) => storesOf(one).length > 0);
    assert.equal(ledger.holdersOf(slot).length, stored.length);
    assert.deepEqual(ledger.holdersOf(SLOTS + 1), []);
    for (const wanted of range(1, 3)) {
      const votes = voters.filter((id) => storesOf(wanted).some((one) => nodeIds[one.node] === id));
      const isChosen = 2 * votes.length > voters.length;
      assert.equal(ledger.chosenBy(world, slot, wanted), isChosen);
      trial.reach('chosen by new acceptors', isChosen && voters !== acceptors);
    }
  }

  const base = trial.between(0, SLOTS);
  ledger.forget(base);
  assert.equal(ledger.isForgotten(Math.min(base, decided)), true);
  assert.equal(ledger.isForgotten(Math.min(base, decided) + 1), false);
  const last = SLOTS + 2;
  const configurations = [last, last + 1].map((slot) => ({
    from: slot + WINDOW,
    acceptors: [`of slot ${slot}`],
  }));
  ledger.advance(WINDOW, { slot: last, configurations } as never);
  assert.equal(ledger.decided, last);
  assert.deepEqual(ledger.acceptorsAt(Infinity), [`of slot ${last}`]);
  assert.notDeepEqual(ledger.acceptorsAt(last + WINDOW - 1), [`of slot ${last}`]);
});

test('a proposal stays chosen when the acceptors of its slot change', () => {
  const world = worldAt(0);
  const ledger = new Ledger(world);
  const proposal = { ballot: 1, value: values.at(-1) as Value };
  const slot = 1 + WINDOW;
  for (const node of [0, 1]) ledger.store(world, node, slot, proposal);
  ledger.choose(1, { ...proposal, node: 0, event: 0, how: 'learned' });
  ledger.advance(WINDOW, null);
  ledger.store(world, 2, slot, proposal);
  expect(ledger.acceptorsAt(slot)).toEqual(['n4']);
  expect(ledger.chosenBy(world, slot, 1)).toBe(true);
});
