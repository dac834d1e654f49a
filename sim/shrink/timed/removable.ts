/** Removes the requests that a program has offered for removal, by asking `isRemoved`. */
import { changed } from '../../load/run/index.ts';
import { nodeKindOf, setting } from '../../scenario/index.ts';
import type { Failure } from '../../play/index.ts';
import type { Work } from '../../engine/index.ts';
import type { Replayer } from './replayer.ts';

/** The rest of the budget is left for the faults. */
const SHARE = 0.5;

/** Returns the same object if no request can be removed. */
export function* shrinkRemovable(failure: Failure, replayer: Replayer): Work<Failure> {
  const { subject, timeline } = failure;
  const { removableRequests } = nodeKindOf(subject);
  if (removableRequests === undefined || timeline === undefined) return failure;
  if (!replayer.hasRemovableRequests) return failure;
  const whole = yield* replayer.fails(failure, { isAnyLength: true });
  const all = whole === null ? [] : removableRequests(whole);
  const hosts = new Set(all.map(({ host }) => host));
  function only(some: typeof all): Failure {
    const idsOf = (host: string) => some.filter((one) => one.host === host).map(({ id }) => id);
    const byHost = Object.fromEntries([...hosts].map((host) => [host, idsOf(host)]));
    const edits = setting({ kept_requests: { ...subject.scenario.kept_requests, ...byHost } });
    return { ...failure, subject: changed(subject, edits) };
  }
  const kept = yield* replayer.fewest(all, (some) => replayer.fails(only(some)), { share: SHARE });
  return kept.length === all.length ? failure : only(kept);
}
