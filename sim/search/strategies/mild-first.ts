/** A mild run precedes the usual run of its seed, so that a search of few runs loses no fault. */
import type { Played, SearchStrategy, Watch } from '../search-strategy.ts';
import { isMild } from '../shapes.ts';
import { drain, type TimedStrategy } from './timed.ts';

/** The mild run takes the place of the usual one only if it fails. */
export function mildFirst(mild: TimedStrategy, usual: TimedStrategy): SearchStrategy {
  return {
    ...usual,
    begin(context) {
      const { isWrite, faults } = context.scope;
      const mildRuns = mild.begin(context);
      const usualRuns = usual.begin(context);
      function* inSlices(number: number, watch?: Watch): Generator<void, Played, void> {
        if (isWrite === undefined || !isMild(context.timedSeedOf(number), faults)) {
          return yield* usualRuns.inSlices(number, watch);
        }
        const first = yield* mildRuns.inSlices(number);
        if (first.violation !== null)
          return watch ? yield* mildRuns.inSlices(number, watch) : first;
        const second = yield* usualRuns.inSlices(number, watch);
        return watch ? second : { ...second, events: first.events + second.events };
      }
      return { inSlices, run: (number, watch) => drain(inSlices(number, watch)) };
    },
  };
}
