/** A run that stays long gives way to one that fails sooner. */
import { subject } from 'schism/property';
import { expect } from 'vitest';
import { leaderless } from '../../protocols/common/index.ts';
import type { Protocol } from '../../sim/engine/index.ts';
import { find } from '../../sim/pipeline/index.ts';
import { lengthOf, type ShrunkFailure } from '../../sim/shrink/stages.ts';
import { slow } from '../helpers/slow.ts';

/** It throws after a random number of ticks, so no shrink can remove one. */
const protocol: Protocol<{ left: number }, never, 'tick', object> = {
  name: 'countdown',
  paper: 'none',
  durable: [],
  start(_durable, _options, effects) {
    effects.setTimer('tick', 1, 1);
    return { left: 60 + effects.choose(200) };
  },
  onTimer: {
    tick(state, effects) {
      if (--state.left === 0) throw new Error('zero');
      effects.setTimer('tick', 1, 1);
    },
  },
  onMessage: {},
  onRequest() {},
  observe: leaderless('member'),
};

async function lengthWith(budget: number, triesShorterRun: boolean): Promise<number> {
  const scenario = { protocol: './countdown.ts', cluster_config: { nodes: 1 } };
  const target = { subject: subject(scenario, { protocol }), seed: '1', strategy: 'swarm' };
  const { shortest } = await find(target, { runs: 30, triesShorterRun, shrink: { budget } });
  if (shortest === null) throw new Error('nothing was found');
  return lengthOf(shortest);
}

slow(
  'without epochs, only a shrink that stops early gives way to a shorter run (seed 1)',
  async () => {
    const first = await lengthWith(5000, false);
    expect(await lengthWith(5000, true)).toBeLessThan(first);
    expect(await lengthWith(Infinity, true)).toBe(first);
  },
);

/** Each tick begins an epoch, and the one that throws is drawn at the start. */
const rounds: Protocol<{ epoch: number; last: number }, never, 'tick', object> = {
  name: 'rounds',
  paper: 'none',
  durable: [],
  start(_durable, _options, effects) {
    effects.setTimer('tick', 1, 1);
    return { epoch: 0, last: 20 + effects.choose(200) };
  },
  onTimer: {
    tick(state, effects) {
      if (++state.epoch === state.last) throw new Error('the last round');
      effects.setTimer('tick', 1, 1);
    },
  },
  onMessage: {},
  onRequest() {},
  observe: ({ epoch }) => ({ ...leaderless('member')(), epoch }),
};

slow('a run that stays long is searched again with fewer epochs (seed 1)', async () => {
  const scenario = { protocol: './rounds.ts', cluster_config: { nodes: 1 } };
  const target = { subject: subject(scenario, { protocol: rounds }), seed: '1', strategy: 'swarm' };
  const shortestWith = async (triesShorterRun: boolean) =>
    (await find(target, { runs: 30, triesShorterRun })).shortest as ShrunkFailure;
  const long = await shortestWith(false);
  expect(long.shrunk?.isMinimal).toBe(true);
  expect(lengthOf(long)).toBeGreaterThan(60);
  const short = await shortestWith(true);
  expect(lengthOf(short)).toBeLessThanOrEqual(60);
  // The saved scenario must not keep a bound that the user has not set.
  expect(short.failure.subject.scenario.bounds).toBeUndefined();
  expect(short.found?.run).toBe(long.found?.run);
});

slow('another failure within fewer epochs does not replace it (seed 1)', async () => {
  const tick: typeof rounds.onTimer.tick = (state, effects) => {
    if (++state.epoch === state.last) throw new Error(state.last > 60 ? 'late' : 'early');
    effects.setTimer('tick', 1, 1);
  };
  const scenario = { protocol: './rounds.ts', cluster_config: { nodes: 1 } };
  const twoBugs = subject(scenario, { protocol: { ...rounds, onTimer: { tick } } });
  const target = { subject: twoBugs, seed: '1', strategy: 'swarm' };
  const { shortest } = await find(target, { runs: 30, triesShorterRun: true });
  expect(shortest?.failure.violation.message).toContain('late');
});
