/** Removes the requests that a failure does not need. */
import { changed, withFields } from '../../load/run/index.ts';
import { nodeKindOf, prepare } from '../../scenario/index.ts';
import { needsTime, type Failure } from '../failure.ts';
import type { Candidate } from './lookahead.ts';
import type { Work } from './play.ts';
import { mapLazily, type Replayer } from './replay.ts';

/** The rest of the budget is left for the faults. */
const SHARE = 0.5;
/** With fewer requests, the violation may come this much later. */
const LATER_US = 2_000_000;

/** Returns the same object if the nodes have no planned requests. */
export function* shrinkRequests(failure: Failure, replayer: Replayer): Work<Failure> {
  const { subject, seed, timeline, violation } = failure;
  const { scenario, catalogue } = subject;
  const { requests } = nodeKindOf(subject);
  if (requests === undefined || timeline === undefined) return failure;
  const all = requests.of({ ...scenario, duration: timeline.durationUs }, seed);
  const only = requests.only.bind(requests);
  // Without the request that hit the bug, a final read may hit it, at the end of a long run.
  const latestUs = needsTime(failure) || failure.atEnd ? Infinity : violation.at + LATER_US;
  function candidateOf(some: typeof all): Candidate {
    const prepareFewer = () => prepare(only(scenario, some).scenario, { seed, catalogue });
    const unwritten = () => [only(scenario, some).edit];
    return { ...failure, subject: withFields(subject, { prepare: prepareFewer }), unwritten };
  }
  function* fails(some: typeof all, later: Iterable<typeof all> = []): Work<boolean> {
    const world = yield* replayer.fails(candidateOf(some), { next: mapLazily(later, candidateOf) });
    return world !== null && world.now <= latestUs;
  }
  const begun = needsTime(failure) ? all : all.filter(({ at }) => at <= violation.at);
  // Later requests still decide which keys the final reads ask for.
  const first = begun.length < all.length && (yield* fails(begun)) ? begun : all;
  const { edit } = only(scenario, yield* replayer.fewest(first, fails, { share: SHARE }));
  return { ...failure, subject: changed(subject, [edit]) };
}
