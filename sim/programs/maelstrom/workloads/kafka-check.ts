/**
 * The checker of the kafka workload. Offsets may be sparse and polls may be late, but every reply
 * has to fit one log for each key.
 */
import { APPLIED_TWICE, DIRTY_READ, firstOf } from '../../../../invariants/history/index.ts';
import { INVENTED_VALUE, LOST_WRITE, named } from '../../../../invariants/history/index.ts';
import type { Plain } from '../../../engine/index.ts';
import type { ClientHistory } from '../../../history/index.ts';
import type { Anomaly, Body, Verdict } from './workload.ts';

export type Offsets = Readonly<Record<string, number>>;
export type Polled = Readonly<Record<string, readonly (readonly [number, Plain])[]>>;

/** A reply has shown `message` (as JSON) at `offset`; `position` is that of its operation. */
interface Entry {
  readonly key: string;
  readonly offset: number;
  readonly message: string;
  readonly position: number;
}

/** For each key, the first evidence of each offset. */
type Logs = Map<string, Map<number, Entry>>;

export function checkLogs(history: ClientHistory): Verdict {
  const entries = history.flatMap(entriesOf);
  const logs: Logs = new Map();
  const anomaly = firstOf([
    ...findConflict(entries, logs),
    ...findUnsent(history, entries),
    ...findSendOutOfOrder(history, entries),
    ...findWrongPoll(history, entries, logs),
    ...findCommitAhead(history, logs),
  ]);
  const isPolled = entries.some(({ position }) => history[position]?.input.type === 'poll');
  return anomaly ?? (isPolled ? null : 'no poll returned a message');
}

function entriesOf({ input, output }: ClientHistory[number], position: number): Entry[] {
  const reply = output as Body | undefined;
  if (reply === undefined) return [];
  const sent = { [input['key'] as string]: [[reply['offset'], input['msg']]] };
  const shown = input.type === 'send' ? sent : input.type === 'poll' ? reply['msgs'] : {};
  return Object.entries(shown as Polled).flatMap(([key, pairs]) =>
    pairs.map(([offset, value]) => ({ key, offset, message: JSON.stringify(value), position })),
  );
}

const COMMIT_AHEAD = 'uncommitted offset';
const SKIPPED = 'skipped message';

function anomalyOf(name: string, text: string, ...positions: number[]): Anomaly {
  return named(name, text, positions);
}

/** Fills `logs`. */
function* findConflict(entries: readonly Entry[], logs: Logs): Generator<Anomaly> {
  const places = new Map<string, Entry>();
  for (const entry of entries) {
    const { key, offset, message, position } = entry;
    const log = logs.get(key) ?? new Map<number, Entry>();
    const [rival, copy] = [log.get(offset) ?? entry, places.get(`${key} ${message}`) ?? entry];
    if (rival.message !== message) {
      const text = `offset ${offset} of key ${key} holds both ${rival.message} and ${message}`;
      yield anomalyOf('inconsistent offsets', text, rival.position, position);
    }
    if (copy.offset !== offset) {
      const text = `${message} is at offsets ${copy.offset} and ${offset} of key ${key}`;
      yield anomalyOf(APPLIED_TWICE, text, copy.position, position);
    }
    logs.set(key, log.set(offset, rival));
    places.set(`${key} ${message}`, copy);
  }
}

function* findUnsent(history: ClientHistory, entries: readonly Entry[]): Generator<Anomaly> {
  const sends = new Map<string, number>();
  for (const [position, { input }] of history.entries()) {
    if (input.type !== 'send') continue;
    sends.set(`${input['key'] as string} ${JSON.stringify(input['msg'])}`, position);
  }
  for (const { key, message, position } of entries) {
    const send = sends.get(`${key} ${message}`);
    const text = `a poll of key ${key} returned ${message}`;
    if (send === undefined)
      yield anomalyOf(INVENTED_VALUE, `${text}, which no client sent`, position);
    if (send === undefined || history[send]?.outcome !== 'fail') continue;
    yield anomalyOf(DIRTY_READ, `${text}, whose send had failed`, send, position);
  }
}

function* findSendOutOfOrder(
  history: ClientHistory,
  entries: readonly Entry[],
): Generator<Anomaly> {
  const latest = new Map<string, Entry>();
  for (const entry of entries) {
    const { client, input } = history[entry.position] as ClientHistory[number];
    if (input.type !== 'send') continue;
    const before = latest.get(`${client} ${entry.key}`);
    latest.set(`${client} ${entry.key}`, entry);
    if (before === undefined || before.offset < entry.offset) continue;
    const text = `${client} got offset ${before.offset} of key ${entry.key}, then ${entry.offset}`;
    yield anomalyOf('nonmonotonic send', text, before.position, entry.position);
  }
}

/** A message at an offset in [from, to). */
function entryWithin(logs: Logs, key: string, from: number, to: number): Entry | undefined {
  if (from >= to) return undefined;
  return [...(logs.get(key)?.values() ?? [])].find(({ offset }) => offset >= from && offset < to);
}

/** A poll returns consecutive messages from the offset that it asked for. */
function* findWrongPoll(
  history: ClientHistory,
  entries: readonly Entry[],
  logs: Logs,
): Generator<Anomaly> {
  const lastShown = new Map(entries.map((one) => [`${one.key} ${one.message}`, one.position]));
  for (const [position, { input, output }] of history.entries()) {
    if (input.type !== 'poll' || output === undefined) continue;
    for (const [key, pairs] of Object.entries((output as Body)['msgs'] as Polled)) {
      const asked = (input['offsets'] as Offsets)[key];
      let next = asked ?? pairs[0]?.[0] ?? 0;
      for (const [offset] of pairs) {
        const text = `a poll of key ${key} returned offset ${offset}`;
        if (offset < next) {
          yield anomalyOf(
            'nonmonotonic poll',
            `${text} where ${next} or more was expected`,
            position,
          );
        }
        const skipped = entryWithin(logs, key, next, offset);
        if (skipped !== undefined) {
          const lost = `${skipped.message} at offset ${skipped.offset}`;
          const anomaly = anomalyOf(
            SKIPPED,
            `${text} and skipped ${lost}`,
            skipped.position,
            position,
          );
          const isSeenAgain = (lastShown.get(`${key} ${skipped.message}`) ?? -1) > position;
          yield isSeenAgain ? anomaly : { ...anomaly, mayBe: [LOST_WRITE] };
        }
        next = Math.max(next, offset + 1);
      }
    }
  }
}

/** A consumer that resumes at a listed offset must not skip an uncommitted message. */
function* findCommitAhead(history: ClientHistory, logs: Logs): Generator<Anomaly> {
  const commits = history.filter(
    ({ input, outcome }) => input.type === 'commit_offsets' && outcome !== 'fail',
  );
  for (const [position, { input, output, completedAt }] of history.entries()) {
    if (input.type !== 'list_committed_offsets' || output === undefined) continue;
    const earlier = commits.filter(({ invokedAt }) => invokedAt < (completedAt ?? Infinity));
    for (const [key, listed] of Object.entries((output as Body)['offsets'] as Offsets)) {
      const committed = earlier.reduce(
        (most, commit) => Math.max(most, (commit.input['offsets'] as Offsets)[key] ?? -1),
        -1,
      );
      const skipped = entryWithin(logs, key, committed + 1, listed);
      if (skipped === undefined) continue;
      const text = `key ${key} is listed as committed up to ${listed}`;
      const lost = `no client has committed ${skipped.message} at offset ${skipped.offset}`;
      yield anomalyOf(COMMIT_AHEAD, `${text}, but ${lost}`, skipped.position, position);
    }
  }
}
