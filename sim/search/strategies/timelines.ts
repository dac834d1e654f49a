/** Timed runs with one to five faults at random times, chosen before the run begins. */
import { drawTimeline, FAULTY_SHARE } from '../../faults/index.ts';
import { inOrder, playTimeline, timedStrategy } from './timed.ts';

/** Short runs are cheaper, but some bugs need time. */
const FULL_LENGTH_ONE_IN = 4;

/** To save time, three runs in four have their faults within this fraction of the usual window. */
const QUICK = 0.3;

export const timelines = timedStrategy(
  'timelines',
  'random fault timelines; Groce et al., Swarm testing, ISSTA 2012',
  function* (run) {
    const { context, setting, worldSeed, draw, faults: drawn } = run;
    const { model, nodes, needsEnd } = setting;
    const own = context.scope.faultsOf?.(worldSeed);
    const share = !own && Object.keys(model).length > 0 && draw(FULL_LENGTH_ONE_IN) > 0 ? QUICK : 1;
    const withinUs = setting.durationUs * FAULTY_SHARE * share;
    drawn.push(
      ...(own ?? drawTimeline(model, nodes, withinUs, draw, setting.topology, setting.limits)),
      ...setting.drawRequests(withinUs, draw),
    );
    const faults = inOrder(drawn);
    const durationUs =
      Math.ceil(setting.durationUs * (needsEnd ? 1 : share)) + setting.wholePhaseUs;
    return yield* playTimeline(run, { faults, durationUs });
  },
);
