/** Plays the blocks of a search on several threads. */
import { blockCount, blockRange, searchOf, type Blocks } from '../../property/index.ts';
import { playBatch, type Exploration, type Search } from '../../search/index.ts';
import { inOrder, type Perform, type Task } from '../../threads/index.ts';
import { reopen, sourceOf, type SubjectSource } from '../input/index.ts';
import { noteDeath, type Io } from '../terminal/index.ts';
import type { SearchPlan } from './plan.ts';
import { portfolioNamed } from './strategies.ts';

interface Input {
  readonly subject: SubjectSource;
  readonly seed: string;
  readonly strategy: string;
  readonly blocks: Blocks;
}

/** What each block has seen, in their order. */
export function explorations(
  { subject, search, strategy, jobs }: Pick<SearchPlan, 'subject' | 'search' | 'strategy' | 'jobs'>,
  blocks: Blocks,
  io: Io,
  isOver: () => boolean,
): AsyncGenerator<Exploration, void> {
  const { seed } = search;
  const onDeath = noteDeath(io, (index) => {
    const [from, to] = blockRange(blocks.first + index, blocks.runs);
    return `runs ${from} to ${to - 1} of seed ${seed}`;
  });
  const input = { subject: sourceOf(subject), seed, strategy, blocks };
  const perform = playerOf(search, blocks, isOver);
  return inOrder(task, input, { count: blockCount(blocks), jobs, perform, isOver, onDeath });
}

/** @public A part is a block. */
export const task: Task<Input, Exploration> = {
  module: 'sim/cli/searching/explorations.ts',
  async open({ subject, seed, strategy, blocks }) {
    const portfolio = portfolioNamed(strategy);
    return playerOf(searchOf(await reopen(subject), { seed, portfolio }), blocks);
  },
};

/** Signals are heard only between turns of the event loop. */
const TURN_MS = 100;

function playerOf(
  search: Search,
  { first, runs }: Blocks,
  isOver = () => false,
): Perform<Exploration> {
  return async (index, tick) => {
    const playing = playBatch(search, ...blockRange(first + index, runs));
    for (let since = performance.now(); ;) {
      const { done, value } = playing.next(!isOver());
      if (done === true) return value;
      tick();
      if (performance.now() - since < TURN_MS) continue;
      await new Promise((resume) => setImmediate(resume));
      since = performance.now();
    }
  };
}
