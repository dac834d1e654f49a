/** Fifty clients on one object get a verdict, within a number of configurations. Seed 1. */
import { expect, test } from 'vitest';
import { models, type Model } from '../../invariants/history/index.ts';
import { check } from '../../invariants/history/check.ts';
import { beamSearch } from '../../invariants/history/linearizable/beam.ts';
import { foreseenOf } from '../../invariants/history/linearizable/judge.ts';
import { timelineOf } from '../../invariants/history/timeline.ts';
import type { History } from '../../sim/history/operation.ts';
import { type Body, bankBody, setBody, uniqueQueueBody } from './bodies.ts';
import { isLinearizable } from './oracles/linearizable.ts';
import { randomHistory } from './random.ts';
import { kinds } from './shapes.ts';
import { slow } from '../helpers/slow.ts';

const never = 2 ** 30;
const crowd = (body: Body, crashOneIn: number): History =>
  randomHistory(1, { ...body, clients: 50, operations: 1000, crashOneIn, perturbOneIn: never });
const judged = (history: History, name: string) =>
  check(history, models[name]?.() as Model, { configurations: 100_000, counterexample: false });

slow('a bank of eight accounts is valid', () => {
  const [accounts, opening] = ['abcdefgh'.split(''), 12];
  const body: Body = {
    ...bankBody,
    initial: Object.fromEntries(accounts.map((account) => [account, opening])) as never,
    input(random) {
      if (random(2) === 0) return { type: 'balances', accounts, opening };
      const [from, to] = [accounts[random(8)], accounts[random(8)]];
      return { type: 'transfer', from, to, amount: 1 + random(5), opening };
    },
  };
  expect(judged(crowd(body, never), 'bank').verdict).toBe('valid');
});

test('an unordered queue whose dequeues time out needs no search', () => {
  const result = judged(crowd(uniqueQueueBody, 20), 'unordered-queue');
  expect(result).toMatchObject({ verdict: 'valid', configurations: 0 });
});

test('a set with removals and a last read is checked element by element', () => {
  let held: number[] = [];
  const body: Body = {
    ...setBody,
    input: (random) => ({ type: random(2) === 0 ? 'add' : 'remove', value: random(200) }),
    apply(before, input) {
      const { state } = setBody.apply(before, input);
      held = state;
      return { state, output: null };
    },
  };
  const history = crowd(body, never);
  const last = { client: 'r', input: { type: 'read' }, invokedAt: never, completedAt: never };
  const read = (output: number[]) =>
    judged([...history, { ...last, outcome: 'ok', output }], 'set');
  expect(read(held).verdict).toBe('valid');
  expect(read(held.slice(1)).verdict).toBe('invalid');
});

const guided = Object.entries(kinds).filter(([, { model }]) => model.distanceTo !== undefined);

test.each(guided)('the beam finds no order of a %s that has none', (_name, { model, shape }) => {
  let found = 0;
  for (let seed = 0; seed < 300; seed += 1) {
    const history = randomHistory(seed, shape(seed));
    const timeline = timelineOf(history);
    const beam = beamSearch(foreseenOf(history, timeline, [...timeline.order]), model);
    let next = beam.next();
    while (next.done !== true) next = beam.next();
    if (!next.value) continue;
    found += 1;
    expect(isLinearizable(history, model), `seed ${seed}`).toBe(true);
  }
  expect(found).toBeGreaterThan(150);
});
