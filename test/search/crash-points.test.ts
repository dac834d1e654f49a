/** Crashes between writes. */
import { expect, test } from 'vitest';
import { ChoiceClass, EventKind } from '../../sim/engine/index.ts';
import { CrashPoints, SearchContext } from '../../sim/search/index.ts';
import { raftSearch } from '../helpers/raft-search.ts';

test('crashes mostly hit a node with a pending write', () => {
  const { makeWorld, scope } = raftSearch({ diskSyncUs: 500 });
  const context = new SearchContext(makeWorld, scope, 'writes');
  let [crashes, atWrites] = [0, 0];
  for (let seed = 0; seed < 100; seed++) {
    const strategy = new CrashPoints(seed);
    const choose = strategy.choose.bind(strategy);
    strategy.choose = (enabled) => {
      const choice = choose(enabled);
      if (enabled.classAt(choice) !== ChoiceClass.crash) return choice;
      crashes++;
      const actor = enabled.actor(choice);
      const deliveries = enabled.ends[ChoiceClass.deliver] as number;
      const isWrite = (i: number) =>
        enabled.delivery(i).kind === EventKind.disk && enabled.delivery(i).actor === actor;
      if (Array.from({ length: deliveries }, (_, i) => i).some(isWrite)) atWrites++;
      return choice;
    };
    context.play(context.copy(seed, strategy));
  }
  expect(crashes).toBeGreaterThan(50);
  expect(atWrites / crashes).toBeGreaterThan(0.6);
});
