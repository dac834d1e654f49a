/** Each rule of the JetStream scenarios accepts a right history, and alone rejects a wrong one. */
import { expect, test } from 'vitest';
import {
  drained,
  inspected,
  pulled,
  watched,
} from '../../scenarios/servers/nats/judge/deliveries.ts';
import {
  ALWAYS,
  EVENTUALLY,
  type Findings,
  type Rule,
} from '../../scenarios/servers/nats/judge/findings.ts';
import { History } from '../../scenarios/servers/nats/judge/history.ts';
import type {
  Config,
  Consumer,
  Removal,
  Write,
} from '../../scenarios/servers/nats/judge/history.ts';
import {
  compared,
  copied,
  described,
  got,
  listed,
  reached,
  retained,
} from '../../scenarios/servers/nats/judge/reads.ts';
import { confirmed, duplicate, seen } from '../../scenarios/servers/nats/judge/writes.ts';

let time = 0;
/** Each comes after all earlier ones. */
const next = (id = `r${time}`) => ({
  id,
  began: ++time,
  ended: ++time,
  host: 'nats',
  connections: 0,
});
const message = (seq: number, body = `m${seq}`) => ({ seq, subject: 'a', body });

function sent(history: History, more: Partial<Write> = {}): Write {
  const id = `m${history.writes.size + 1}`;
  const write = { ...next(id), ended: Infinity, subject: 'a', body: id, ...more };
  history.writes.set(id, write);
  return write;
}

const stored = (history: History, seq: number, more?: Partial<Write>) =>
  confirmed(history, sent(history, more), seq, ++time);

/** It has the consumer c1, and has confirmed m1 to m3, with the ids k1 to k3. */
function stream(config: Partial<Config> = {}, isClustered = false): History {
  const usual = { name: 's', description: 'first', retention: 'limits', num_replicas: 1 } as const;
  const history = new History({ ...next('first'), ...usual, ...config }, isClustered);
  history.consumers.push({ ...next('c1'), config: { ack_policy: 'explicit' }, acks: [] });
  for (const seq of [1, 2, 3]) expect([...stored(history, seq, { key: `k${seq}` })]).toEqual([]);
  return history;
}

function acking(seqs: number[], history = stream(), more = {}): [History, Consumer] {
  const consumer = history.consumers[0] as Consumer;
  consumer.acks.push(...seqs.map((seq) => ({ ...next(), seq, ...more })));
  return [history, consumer];
}

function removing(removal: Partial<Removal>, history = stream()): History {
  history.removals.push({ ...next(), ...removal });
  return history;
}

function publishing(more: Partial<Write>, history = stream()): History {
  expect([...stored(history, 4, more)]).toEqual([]);
  return history;
}

const range = (first_seq: number, last_seq = 3) => ({
  first_seq,
  last_seq,
  messages: last_seq - first_seq + 1,
  bytes: 1,
});
const holds = (history: History, first: number, last?: number) =>
  listed(history, range(first, last), next());
const unanswered = { ended: Infinity };

/** `bad` selects the wrong history. */
const cases: [Rule, string, (bad: boolean) => Findings][] = [
  ['one-message-per-sequence', 'two confirmations', (bad) => stored(stream(), bad ? 3 : 4)],
  [
    'one-message-per-sequence',
    'a read',
    (bad) => seen(stream(), message(bad ? 4 : 3, 'm3'), next()),
  ],
  [
    'one-message-per-sequence',
    'half a batch',
    function* (bad) {
      const history = stream();
      const batch = [sent(history), sent(history)];
      for (const one of batch) one.batch = batch;
      yield* seen(history, message(4), next());
      yield* stored(history, bad ? 5 : 6);
    },
  ],
  [
    'publish-order',
    'overlap',
    function* (bad) {
      const history = stream();
      const began = time;
      yield* stored(history, 5);
      yield* stored(history, 4, bad ? {} : { began });
    },
  ],
  [
    'only-published-messages',
    'damage',
    (bad) => seen(stream(), message(1, bad ? 'm1 x' : 'm1'), next()),
  ],
  ['only-published-messages', 'a refusal', (bad) => stored(stream(), 4, { isRefused: bad })],
  ['no-lost-message', 'max_msgs', (bad) => holds(stream({ max_msgs: bad ? 3 : 2 }), 2)],
  [
    'no-lost-message',
    'discard',
    (bad) => holds(stream({ max_msgs: 2, discard: bad ? 'new' : 'old' }), 2),
  ],
  [
    'no-lost-message',
    'a key',
    (bad) =>
      holds(publishing({ subject: bad ? 'b' : 'a' }, stream({ max_msgs_per_subject: 3 })), 2, 4),
  ],
  ['no-lost-message', 'max_age', (bad) => holds(stream({ max_age: bad ? 1e9 : 1e6 }), 2)],
  ['no-lost-message', 'keep', (bad) => holds(removing({ keep: bad ? 3 : 2 }), 2)],
  [
    'no-lost-message',
    'a late purge',
    (bad) => holds(publishing({}, removing(bad ? {} : unanswered)), 5, 4),
  ],
  [
    'no-lost-message',
    'a queue',
    (bad) => holds(acking([bad ? 2 : 1], stream({ retention: 'workqueue' }))[0], 2),
  ],
  [
    'no-lost-message',
    'interest',
    (bad) => holds(acking([bad ? 2 : 1], stream({ retention: 'interest' }))[0], 2),
  ],
  [
    'no-removed-message',
    'a deletion',
    (bad) => holds(removing({ only: 1, ...(!bad && unanswered) }), 1),
  ],
  ['no-removed-message', 'a stale member', (bad) => holds(removing({}, stream({}, !bad)), 1)],
  [
    'no-removed-message',
    'a current member',
    (bad) => holds(publishing({}, removing({}, stream({}, true))), bad ? 3 : 4, 4),
  ],
  [
    'rollup',
    'a subject',
    (bad) => holds(publishing({ rollup: 'sub', subject: bad ? 'a' : 'b' }), 1, 4),
  ],
  ['deduplication', 'stored twice', (bad) => stored(stream(), 4, { key: bad ? 'k1' : 'k4' })],
  [
    'deduplication',
    'dropped',
    (bad) => {
      const history = stream();
      return duplicate(history, sent(history, { key: 'k1' }), bad ? 2 : 1, time);
    },
  ],
  [
    'expected-sequence',
    'the stream',
    (bad) => stored(stream(), 4, { expects: { of: 'stream', seq: bad ? 2 : 3 } }),
  ],
  [
    'expected-sequence',
    'a key',
    (bad) =>
      stored(stream({ max_msgs_per_subject: 1 }), 4, {
        expects: { of: 'subject', seq: bad ? 2 : 3 },
      }),
  ],
  ['limits', 'max_msgs', (bad) => holds(stream({ max_msgs: 2 }), bad ? 1 : 2)],
  ['limits', 'a key', (bad) => holds(stream({ max_msgs_per_subject: 1 }), bad ? 2 : 3)],
  [
    'state-adds-up',
    'the count',
    (bad) => listed(stream(), { ...range(1), messages: bad ? 4 : 3 }, next()),
  ],
  [
    'filters',
    'a get',
    (bad) => got(stream(), { last_by_subj: bad ? 'b' : 'a' }, message(3), next()),
  ],
  [
    'delivery-order',
    'a gap',
    (bad) => watched(stream(), 'a', [{ ...message(2), nth: bad ? 1 : 2 }], next()),
  ],
  ['ack-floor', 'too high', (bad) => inspected(...acking([1]), bad ? 2 : 1, next())],
  [
    'ack-is-final',
    'a redelivery',
    (bad) => pulled(...acking([1], stream(), bad ? {} : unanswered), message(1), next()),
  ],
  [
    'ack-survives-restart',
    'a redelivery',
    (bad) => pulled(...acking([1]), message(bad ? 1 : 2), { ...next(), connections: 2 }),
  ],
  ['no-lost-stream', 'not found', (bad) => described(stream(), bad ? null : 'first', next())],
  ['no-lost-consumer', 'not found', (bad) => inspected(...acking([]), bad ? null : 0, next())],
  [
    'no-lost-update',
    'the old settings',
    (bad) => {
      const history = stream();
      history.configs.push({ ...history.configs[0], ...next(), ...(!bad && unanswered) });
      return described(history, 'first', next());
    },
  ],
  [
    'deleted-stays-deleted',
    'a stream',
    (bad) =>
      described(
        Object.assign(stream(), { deletion: next(), hasOpenCommand: !bad }),
        'first',
        next(),
      ),
  ],
  [
    'current-reads',
    'a key',
    (bad) => got(stream(), { last_by_subj: 'a' }, message(bad ? 2 : 3), next()),
  ],
  ['current-reads', 'the state', (bad) => holds(stream(), 1, bad ? 2 : 3)],
  ['available', 'silence', (bad) => reached('s', !bad)],
  ['at-least-once', 'one is left', (bad) => drained(...acking(bad ? [1, 3] : [1, 2, 3]), next())],
  [
    'retention',
    'a queue',
    (bad) =>
      retained(acking([1], stream({ retention: 'workqueue' }))[0], range(bad ? 1 : 2), next()),
  ],
  [
    'retention',
    'max_age',
    (bad) => retained(stream({ max_age: bad ? 1e6 : 1e9 }), range(1), next()),
  ],
  [
    'replicas-agree',
    'the count',
    (bad) =>
      compared(
        's',
        new Map([
          ['a', range(1)],
          ['b', range(bad ? 2 : 1)],
        ]),
      ),
  ],
  [
    'copies',
    'a gap',
    (bad) => copied(bad ? stream() : removing({ only: 2 }), ['m1', 'm3'], next()),
  ],
  [
    'copies',
    'a repetition',
    (bad) => copied(stream(), ['m1', 'm2', 'm3', bad ? 'm3' : 'm4'], next()),
  ],
];

test.each(cases)('%s: %s', (rule, _, history) => {
  expect([...history(false)]).toEqual([]);
  expect(new Set([...history(true)].map(([name]) => name))).toEqual(new Set([rule]));
});

test('every rule has a case', () => {
  expect(new Set(cases.map(([rule]) => rule))).toEqual(new Set([...ALWAYS, ...EVENTUALLY]));
});
