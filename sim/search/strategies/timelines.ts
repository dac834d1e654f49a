/** Timed runs with one to five faults at random times, chosen before the run begins. */
import { drawTimeline, entriesOf, FAULTY_SHARE } from '../../faults/index.ts';
import type { Draw, FaultName, TimedFault } from '../../faults/index.ts';
import type { Setting } from './setting.ts';
import { inOrder, playTimeline, timedStrategy } from './timed.ts';

/** To save time, three runs in four have their faults within this fraction of the usual window. */
const QUICK = 0.3;

export const timelines = timedStrategy(
  'timelines',
  'random fault timelines; Groce et al., Swarm testing, ISSTA 2012',
  function* (run) {
    const { context, setting, worldSeed, draw, faults: drawn } = run;
    const { model, nodes, needsEnd, repeats } = setting;
    const own = context.scope.faultsOf?.(worldSeed);
    const share = !own && !repeats && Object.keys(model).length > 0 && draw(4) > 0 ? QUICK : 1;
    const withinUs = setting.durationUs * FAULTY_SHARE * share;
    drawn.push(
      ...(own ??
        (repeats
          ? drawRepeats(setting, repeats, withinUs, draw)
          : drawTimeline(model, nodes, withinUs, draw))),
      ...setting.drawRequests(withinUs, draw),
    );
    const faults = inOrder(drawn);
    const durationUs = Math.ceil(setting.durationUs * (needsEnd ? 1 : share));
    return yield* playTimeline(run, { faults, durationUs });
  },
);

/** The model's only fault, once in each of `count` equal parts of the time. */
function drawRepeats(
  { model, nodes }: Setting,
  count: number,
  withinUs: number,
  draw: Draw,
): TimedFault[] {
  const [kind, who] = [Object.keys(model)[0] as FaultName, draw(0x10_0000)];
  const halfMs = Math.floor(withinUs / count / 2000);
  return Array.from({ length: count }, (_, i) => {
    const [atUs, forUs] = [1000 * (2 * i * halfMs + draw(halfMs)), 1000 * (1 + draw(halfMs))];
    return entriesOf({ kind, who, atUs, forUs }, model[kind] ?? [], nodes);
  }).flat();
}
