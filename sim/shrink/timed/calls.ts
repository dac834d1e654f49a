/** Removes whole clients, and the calls of a client function that a failure does not need. */
import type { Work, World } from '../../engine/index.ts';
import { changed, withFields, type Subject } from '../../load/run/index.ts';
import { nodeKindOf, prepare, setting, type ClientCall } from '../../scenario/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import type { Failure } from '../../play/index.ts';
import type { Replayer } from './replayer.ts';

/** Clients begin a round of calls at this interval. */
const SLOT_US = 500_000;
/** The number of rounds that are tried alone. */
const ROUNDS = 6;

/** Returns the same object if no call can be removed. */
export function* shrinkCalls(failure: Failure, replayer: Replayer): Work<Failure> {
  const { subject, seed, timeline, violation } = failure;
  const { scenario, catalogue } = subject;
  const { calls: callsIn } = nodeKindOf(subject);
  if (callsIn === undefined || timeline === undefined || scenario.client === undefined)
    return failure;
  const whole: World | null = yield* replayer.fails(failure, { isAnyLength: true });
  const all = (whole === null ? [] : callsIn(whole)).toSorted((a, b) => a.at - b.at);
  const hosts = [
    ...new Set([...Object.keys(scenario.calls ?? {}), ...all.map(({ host }) => host)]),
  ];
  const byHost = <Call>(some: readonly ClientCall[], write: (call: ClientCall) => Call) =>
    Object.fromEntries(hosts.map((id) => [id, some.filter(({ host }) => host === id).map(write)]));
  const only = (some: readonly ClientCall[]): Subject => {
    const calls = byHost(some, ({ at, draws }) => ({ at, draws }));
    const prepareFewer = () => prepare({ ...scenario, calls }, { seed, catalogue });
    return withFields(subject, { prepare: prepareFewer });
  };
  const checksTheEnd = failure.atEnd;

  function* fails(some: ClientCall[]): Work<true | null> {
    const candidate = { ...failure, subject: only(some) };
    if ((yield* replayer.fails(candidate, { like: violation.message })) === null) return null;
    if (!checksTheEnd) return true;
    // A check at the end may count on the removed calls. Then it fails the correct program too,
    // and also fails if the remaining calls meet neither each other nor a fault.
    const apart = only(some.map((call, i) => ({ ...call, at: i * SLOT_US })));
    const durationUs = Math.max(timeline?.durationUs ?? 0, some.length * SLOT_US);
    const calm = { ...failure, subject: apart, timeline: { faults: [], durationUs } };
    return (yield* replayer.passes(calm)) || null;
  }

  const likely = yield* replayer.first(likelyCalls(all, checksTheEnd), fails, () =>
    replayer.mustStop(),
  );
  const start = likely?.item ?? all;
  const of = (some: readonly string[]) => start.filter(({ host }) => some.includes(host));
  const active = hosts.filter((host) => of([host]).length > 0);
  const needed = yield* replayer.fewest(active, (some) => fails(of(some)));
  const kept = yield* replayer.fewest(of(needed), fails);
  if (kept.length === all.length) return failure;
  const calls = byHost(kept, ({ at, draws }) => ({ at: formatDuration(at), draws }));
  return { ...failure, subject: changed(subject, setting({ calls })) };
}

/**
 * The last rounds, each alone, and then ever more of them together. Most races lie within a round,
 * and these runs cost a fraction of one that lacks only some calls.
 */
function* likelyCalls(all: readonly ClientCall[], isSeenLate: boolean): Generator<ClientCall[]> {
  // A timer may fire up to a millisecond before its round.
  const roundOf = ({ at }: ClientCall) => Math.floor((at + 1000) / SLOT_US);
  const rounds = [...new Set(all.map(roundOf))];
  const within = (some: readonly number[]) => all.filter((call) => some.includes(roundOf(call)));
  if (rounds.length < 2) return;
  for (const round of rounds.slice(isSeenLate ? -ROUNDS : -1).toReversed()) yield within([round]);
  for (let last = 2; 2 * last < rounds.length; last *= 2) yield within(rounds.slice(-last));
}
