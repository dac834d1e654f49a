/** Runs near a timed failure: its faults and requests at the same kinds of moments. */
import { eventStem, isMapping, type Work, type World } from '../../engine/index.ts';
import { permits, type TimedFault } from '../../faults/index.ts';
import { draftOf, perSubject, tryChanged, type Subject } from '../../load/run/index.ts';
import { searchedModelOf } from '../../scenario/index.ts';
import { Rng, type RunTimeline } from '../../search/index.ts';
import { matchesHidden } from '../../support/values/index.ts';
import type { Failure } from '../../play/index.ts';
import { withTimelineApart } from '../from-trace.ts';
import { hostsOf, kindOfEvent, type Anchor } from './anchors.ts';
import type { Regression } from './known.ts';
import type { Candidate, Player } from './player.ts';

const apart = perSubject(withTimelineApart);

/** A shrunk run has no time to spare, so a slower program needs more. In percent. */
const STRETCHES = [100, 150, 200, 400];
const SPARE_US = 1_000_000;

/** Attempt 0 is the scenario with its seed. Attempt 1 only moves the faults with their events. */
export function* nearTimeline(
  known: Regression,
  attempt: number,
  player: Player,
): Work<Failure | null> {
  const saved = apart(known.subject, known.seed);
  if (attempt === 0) return yield* player.play({ ...saved, seed: known.seed });
  const rng = new Rng(attempt);
  const isClose = attempt === 1;
  const pick = <T>(all: readonly T[]) => all[isClose ? 0 : rng.below(all.length)];
  let faults = saved.timeline?.faults ?? [];
  const keepsSeed = isClose || (faults.length > 0 && attempt % 4 === 1);
  // Neighbouring seeds share their start-up.
  const seed = keepsSeed ? known.seed : String(attempt);
  const subject = attempt % 2 === 0 ? unpinned(saved.subject, attempt % 8 > 0) : saved.subject;
  if (saved.timeline === undefined) return yield* player.play({ subject, seed });

  const stretched = (us: number) => Math.ceil((us * (pick(STRETCHES) ?? 100)) / 100);
  const tailUs = saved.timeline.durationUs - endOf(faults);
  const model = searchedModelOf(subject.scenario);
  // Without a fault model, the lengths, distances and nodes of faults are the test's assumptions.
  const movable = model === null ? Math.min(1, faults.length) : faults.length;
  for (let i = 0; i < movable; i++) {
    const [done, { atUs, forUs }] = [faults.slice(0, i), faults[i] as TimedFault];
    const fromUs = done.at(-1)?.atUs ?? 0;
    const anchor = pick([...(known.anchors ?? []).filter(({ fault }) => fault === i), undefined]);
    const timeline = { faults: done, durationUs: 2 * atUs + SPARE_US };
    const nth = anchor && pick([anchor.nth, rng.below(2 * anchor.nth + 3)]);
    const twin =
      anchor && (yield* locate({ ...anchor, nth: nth ?? 0 }, { subject, seed, timeline }, player));
    const wantedUs = twin?.atUs ?? fromUs + stretched(atUs - fromUs);
    // Faults that did not overlap must not begin to.
    const ended = done.filter((one) => endOf([one]) <= atUs);
    const shiftUs = Math.max(wantedUs, fromUs, endOf(ended)) - atUs;
    const longerUs = model !== null && forUs !== undefined ? stretched(forUs) - forUs : 0;
    const rest = faults.slice(i).map((one, k) => ({
      ...one,
      atUs: one.atUs + shiftUs + (k > 0 && one.atUs >= atUs + (forUs ?? 0) ? longerUs : 0),
      ...(k === 0 && forUs !== undefined && { forUs: forUs + longerUs }),
    }));
    const renamed = anchor && twin && i === 0 ? withHosts(rest, anchor.event, twin.event) : rest;
    const isAllowed = model !== null && renamed.every(({ fault }) => permits(model, fault));
    faults = [...done, ...(isAllowed ? renamed : rest)];
  }
  const moreUs = stretched(SPARE_US) - SPARE_US / 2;
  const lastUs = Math.max(endOf(faults) + tailUs, faults.at(-1)?.atUs ?? 0);
  const durationUs = 1000 * Math.ceil((lastUs + moreUs) / 1000);
  return yield* player.play({ subject, seed, timeline: { faults, durationUs }, times: 'moved' });
}

function endOf(faults: readonly TimedFault[]): number {
  return Math.max(0, ...faults.map(({ atUs, forUs = 0 }) => atUs + forUs));
}

/** The anchor's event in this run, or the last of its kind, and the time for its fault. */
function* locate(anchor: Anchor, run: Candidate & { timeline: RunTimeline }, player: Player) {
  const [kind, fromUs] = [kindOfEvent(anchor.event), run.timeline.faults.at(-1)?.atUs ?? 0];
  const alike: { event: string; atUs: number }[] = [];
  yield* player.look(run, () => alike.length > anchor.nth, {
    afterEvent(view, { at, event: pending }) {
      const world = view as World;
      if (world.isStarting || at - world.readyAt <= fromUs) return;
      const event = eventStem(world, pending);
      if (matchesHidden(kind, kindOfEvent(event)))
        alike.push({ event, atUs: at - world.readyAt + anchor.offsetUs });
    },
  });
  return alike[anchor.nth] ?? alike.at(-1);
}

/** Another replica may have the role now, so the hosts of the two events change places. */
function withHosts(faults: readonly TimedFault[], before: string, now: string): TimedFault[] {
  let all = { faults: [...faults], hosts: hostsOf(before) };
  for (const [i, to] of hostsOf(now).entries()) {
    const from = all.hosts[i];
    const swap = (_: string, one: unknown) => (one === from ? to : one === to ? from : one);
    all = JSON.parse(JSON.stringify(all), swap) as typeof all;
  }
  return all.faults;
}

/** A shrink keeps the few occasions of the machine, and the few requests, that suit its seed. */
const unpinned = perSubject((subject, hasAllRequests: boolean): Subject => {
  const machine = draftOf(subject).at('machine');
  const behaviours = Object.entries(isMapping(machine) ? machine : {})
    .filter(([, occasions]) => isMapping(occasions))
    .map(([name]) => ({ path: ['machine', name], value: true }));
  const requests = (
    hasAllRequests
      ? [['calls'], ['kept_requests'], ['maelstrom', 'operations'], ['workload', 'requests']]
      : []
  )
    .filter((path) => draftOf(subject).at(...path) !== undefined)
    .map((path) => ({ path, value: undefined }));
  return tryChanged(subject, [...behaviours, ...requests]) ?? subject;
});
