/** Removes the requests that a failure does not need. */
import { changed, withFields } from '../../load/run/index.ts';
import { nodeKindOf, prepare } from '../../scenario/index.ts';
import { needsTime, type Failure } from '../../play/index.ts';
import type { Work } from '../../engine/index.ts';
import type { Replayer } from './replayer.ts';

/** The rest of the budget is left for the faults. */
const SHARE = 0.5;
/** With fewer requests, the violation may come this much later. */
const LATER_US = 2_000_000;
/** So few requests are not worth further costly tries. */
const FEW_REQUESTS = 8;
/** These stay when their group goes, because one of them usually shows the violation. */
const LAST_REQUESTS = 3;

interface Request {
  readonly at: number;
  readonly body?: { readonly type?: unknown; readonly key?: unknown };
}

const GROUPINGS: readonly ((request: Request) => unknown)[] = [
  ({ body }) => body?.key,
  ({ body }) => body?.type,
];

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
  function* fails(some: typeof all): Work<boolean> {
    // Checking a long text for each candidate would be slow.
    const prepareFewer = () => prepare(only(scenario, some).scenario, { seed, catalogue });
    const fewer = withFields(subject, { prepare: prepareFewer });
    const world = yield* replayer.fails({ ...failure, subject: fewer });
    // A history is checked in batches, so a run may end long after its violation.
    return world?.violation ? world.violation.at <= latestUs : false;
  }
  const begun = needsTime(failure) ? all : all.filter(({ at }) => at <= violation.at);
  // Later requests still decide which keys the final reads ask for.
  const first = begun.length < all.length && (yield* fails(begun)) ? begun : all;
  let kept = yield* replayer.fewest(first, fails, { share: SHARE });
  // A costly shrink gives up before its ranges are small enough to part interleaved requests.
  for (const groupOf of replayer.hasGivenUp ? GROUPINGS : []) {
    const before = kept;
    const groups = [...new Set(before.map(groupOf))];
    if (before.length <= FEW_REQUESTS || groups.length === 1) continue;
    const within = (some: readonly unknown[]): typeof all =>
      before.filter((one, i) => i >= before.length - LAST_REQUESTS || some.includes(groupOf(one)));
    kept = within(yield* replayer.fewest(groups, (some) => fails(within(some)), { share: SHARE }));
    if (kept.length < before.length) kept = yield* replayer.fewest(kept, fails, { share: SHARE });
  }
  const { edit } = only(scenario, kept);
  return { ...failure, subject: changed(subject, [edit]) };
}
