/** The runs of the strategies that keep a store of rare worlds. A store lasts for one run. */
import { timed } from '../engine/index.ts';
import { Rng } from './rng.ts';
import type { Played, Runs, SearchContext, Watch } from './search-strategy.ts';
import { crashes } from './strategies/crashes.ts';
import { drain } from './strategies/timed.ts';
import { timelines } from './strategies/timelines.ts';

/** One run in `oneIn` learns `factor` times longer, and of those some take the next step too. */
export type Lengths = readonly { readonly oneIn: number; readonly factor: number }[];

const STEP = { oneIn: 4, factor: 8 };
const GRADUAL: Lengths = [STEP, STEP, STEP];
/** A longer run of such a world would take minutes. */
const MOST_IF_COSTLY_TO_COPY = 64;

/** Yields between attempts, so that a time limit can end a long run. */
export type Attempts = Generator<void, Played, void>;

/**
 * Most runs get the `usual` budget, and a few get long enough to fill a store. Those have most of
 * the work, because only they reach what the other strategies miss.
 */
export function learningRuns(
  context: SearchContext,
  usual: number,
  attempts: (seed: number, budget: number, watch?: Watch) => Attempts,
  lengths: Lengths = GRADUAL,
): Runs {
  const { protocol } = context.copy(0, timed);
  // An attempt delays messages, which such a protocol need not survive.
  if (protocol.assumesSynchrony === true)
    return (context.scope.faults === undefined ? crashes : timelines).begin(context);
  const most = protocol.isCostlyToCopy === true ? MOST_IF_COSTLY_TO_COPY : Infinity;
  const inSlices = (number: number, watch?: Watch): Attempts => {
    const seed = context.seedOf(number);
    const rng = new Rng(seed + 13);
    let times = 1;
    for (const { oneIn, factor } of lengths) {
      if (rng.below(oneIn) > 0) break;
      times *= factor;
    }
    return attempts(seed, usual * Math.min(times, most), watch);
  };
  const run: Runs['run'] = (number, watch) => drain(inSlices(number, watch));
  // A class is supervised, which is much cheaper for a whole run than for each event.
  if (protocol.isClass === true) return { run };
  if (protocol.takeSteps === undefined) return { run, inSlices };
  return {
    run,
    inSlices: (number, watch) =>
      watch ? inSlices(number, watch) : supervisedSlices(context, () => inSlices(number)),
  };
}

/** The attempts that share one step of the protocol. */
const ATTEMPTS_A_STEP = 8;

/** If the attempts are too long for one step, the run begins again and is supervised by event. */
function* supervisedSlices(context: SearchContext, begin: () => Attempts): Attempts {
  const attempts = begin();
  const takeSome = (): IteratorResult<void, Played> => {
    let next = attempts.next();
    for (let i = 1; i < ATTEMPTS_A_STEP && next.done !== true; i++) next = attempts.next();
    return next;
  };
  for (;;) {
    const next = context.supervised<IteratorResult<void, Played> | null>(takeSome, () => null);
    if (next === null) return yield* begin();
    if (next.done === true) return next.value;
    yield;
  }
}
