/**
 * Timed runs in which the Byzantine nodes never stop misbehaving. The correct nodes must still make
 * progress, so a run lasts until the liveness invariants have seen some.
 */
import { isEventual, checkAtStop, run, timed, type World } from '../../engine/index.ts';
import { checksProgressAfterLies, needsWholePhase } from '../../progress/index.ts';
import { pick } from '../../faults/index.ts';
import type { BehaviourName, TimedFault } from '../../faults/index.ts';
import type { Library } from '../attack/library.ts';
import { withCheckOfLies } from '../class-runs.ts';
import { Rng } from '../rng.ts';
import type { Played, SearchContext, Watch } from '../search-strategy.ts';
import { timedStrategy } from './timed.ts';

/** A node misbehaves from the start, or after the cluster has done some work. */
const LATEST_STARTS_MS = [1, 200];

/** The behaviours that can block progress. The others only affect a receiver that has a bug. */
const STALLING: readonly BehaviourName[] = [
  'silent',
  'selective-silence',
  'delay',
  'equivocate',
  'corrupt',
  'lying-view-change',
  'flood',
  'forge',
  'own',
];
/** Above the bound of any liveness check with usual timeouts. A run that progresses ends early. */
const LEAST_DURATION_US = 60_000_000;
/** Progress counts only after this long, because the first lies may not have mattered yet. */
const SETTLE_US = 300_000;
const STRIDE = 64;

export const byzantineProgress = timedStrategy(
  'byzantine-progress',
  'progress under permanent Byzantine faults; Clement et al., Aardvark, NSDI 2009',
  function* ({ context, setting, worldSeed, draw, watch, faults }) {
    const atUs = 1000 * draw(pick(draw, LATEST_STARTS_MS));
    const behaviours = [...new Set([pick(draw, STALLING), pick(draw, STALLING)])];
    const fault = { kind: 'byzantine', nodes: ['{liars}'], behaviours, ppm: 1_000_000 } as const;
    const entry: TimedFault = { atUs, fault };
    faults.push(entry, ...setting.drawRequests(atUs + SETTLE_US, draw));
    const durationUs = Math.max(setting.durationUs, LEAST_DURATION_US);
    const timeline = { faults: faults.toSorted((a, b) => a.atUs - b.atUs), durationUs };
    const world = context.withTimeline(worldSeed, timeline);
    watch?.(world);
    const owed = world.config.invariants.filter(isEventual).map(({ id }) => id);
    const decided = () =>
      Math.max(
        ...world.correctNodes.map(({ state }) =>
          state === null ? 0 : world.protocol.observe(state).decided,
        ),
      );
    // Only an invariant of the correct nodes must hold while the others go on lying.
    const waiting = world.config.invariants.filter(needsWholePhase);
    const leastUs = waiting.every((one) => one.correctOnly) ? atUs + setting.wholePhaseUs : 0;
    let settled = Infinity;
    while (world.counters.events < setting.maxEvents) {
      if (run(world, { untilUs: durationUs, maxEvents: STRIDE }).reason !== 'events') break;
      if (world.now > atUs + SETTLE_US) settled = Math.min(settled, decided());
      const hasProgressed = decided() > settled && !owed.some((id) => world.unjudged.includes(id));
      if (hasProgressed && world.now >= leastUs) break;
      yield;
    }
    checkAtStop(world);
    const { counters, violation } = world;
    return { events: counters.events, violation, world, worldSeed, timeline };
  },
);

/**
 * The same for a class, on a copy of a new world. Null if it owes no progress: the Byzantine nodes
 * may waste each of their turns, and a pipeline of k views may then need 2k - 1 correct leaders in
 * a row, as Streamlet does.
 */
export function checkUnderAttack(
  context: SearchContext,
  number: number,
  world: World,
  { viewsPerDecision, hasUnsigned }: Pick<Library, 'viewsPerDecision' | 'hasUnsigned'>,
  watch?: Watch,
): Played | null {
  const correct = world.correctNodes.length;
  const liars = world.nodes.length - correct;
  // In the first decision of a pipeline, the genesis block may stand for one view.
  const depth = viewsPerDecision > 1 ? viewsPerDecision + 1 : 1;
  const isTolerated = 2 * liars < correct && 2 * depth - 1 <= Math.ceil(correct / liars);
  if (!isTolerated || viewsPerDecision === 0 || !checksProgressAfterLies(world)) return null;
  const rng = new Rng(context.seedOf(number) + 3);
  const effective = STALLING.filter((name) => name !== 'silent' && name !== 'own');
  // A lie that must precede every true message leaves no room for a second behaviour.
  const isPassingOn = hasUnsigned && rng.below(3) === 0;
  const drawn = Array.from({ length: 1 + rng.below(2) }, () => rng.among(effective));
  const behaviours = isPassingOn ? (['forge'] as const) : [...new Set(drawn)];
  const played = { events: 0, violation: null, world, worldSeed: context.worldSeedOf(number) };
  const control = (): World => context.copy(number, timed);
  return withCheckOfLies(context, number, played, { behaviours, control }, watch);
}
