/** The engine's fast paths give the same results as its general ones. */
import { afterEach, expect, test, vi } from 'vitest';
import { pass, pick, run } from '../../sim/engine/index.ts';
import { copierOf } from '../../sim/engine/nodes/copier.ts';
import { Digest } from '../../sim/trace/index.ts';
import { raftWorld } from '../helpers/worlds/raft.ts';

afterEach(() => vi.unstubAllGlobals());

test('a rule that passes every message does not change a run (seed 1)', () => {
  const rule = { name: 'idle', judge: () => pass, fork: () => rule };
  const [plain, ruled] = [false, true].map((hasRule) => {
    const observer = new Digest();
    const world = raftWorld({ clients: 2, network: { lossPpm: 50_000, spread: 333 }, observer });
    if (hasRule) world.network.add(rule);
    expect(world.network.isPlain).toBe(!hasRule);
    run(world, { untilUs: Infinity, maxEvents: 2000 });
    return observer.value;
  });
  expect(plain).toBe(ruled);
});

test('a write copies the durable fields, whatever their names, and shares only frozen ones', () => {
  const state = { 'a"}); \\\n': 1, list: [1], frozen: Object.freeze([2]) };
  const fields = Object.keys(state);
  const first = copierOf(fields)(state, null);
  const second = copierOf(fields)(state, first) as typeof state;
  expect(second).toEqual(pick(state, fields));
  expect(second.list).not.toBe(state.list);
  expect(second.frozen).toBe(state.frozen);
});

test('writes are copied where a page forbids compiling', () => {
  vi.stubGlobal('Function', function forbidden() {
    throw new EvalError('refused');
  });
  const copier = copierOf(['kept']);
  vi.unstubAllGlobals();
  expect(copier({ kept: [1], lost: 2 }, null)).toEqual({ kept: [1] });
});
