/** Each rule of the JetStream scenarios accepts a right history, and alone rejects a wrong one. */
import { expect, test } from 'vitest';
import {
  drained,
  inspected,
  pulled,
  watched,
} from '../../scenarios/servers/nats/judge/deliveries.ts';
import { gotBatch } from '../../scenarios/servers/nats/judge/batches.ts';
import * as fields from '../../scenarios/servers/nats/judge/fields.ts';
import { keyOf } from '../../scenarios/servers/nats/judge/keys.ts';
import { ALWAYS, EVENTUALLY } from '../../scenarios/servers/nats/judge/findings.ts';
import {
  compared,
  described,
  reached,
  retained,
} from '../../scenarios/servers/nats/judge/reads.ts';
import { declined, duplicate, seen } from '../../scenarios/servers/nats/judge/writes.ts';
import {
  acking,
  message,
  next,
  now,
  publishing,
  pushed,
  range,
  removing,
  holds,
  sent,
  stored,
  stream,
  unanswered,
  type Case,
} from './nats-histories.ts';
import { readCases } from './nats-read-cases.ts';

const cases: Case[] = [
  ...readCases,
  [
    'no-deleted-stream',
    'a namesake',
    (bad) => {
      const history = stream();
      history.configs[0].ended = Infinity;
      return described(history, bad ? 'earlier' : 'first', next());
    },
  ],
  [
    'get-by-subject',
    'a gap in a batch',
    (bad) =>
      gotBatch(stream(), { seq: 1, next_by_subj: 'a', batch: 2 }, pushed(1, bad ? 3 : 2), next()),
  ],
  [
    'get-by-subject',
    'a short batch',
    (bad) =>
      gotBatch(stream(), { seq: 1, next_by_subj: 'a', batch: bad ? 3 : 2 }, pushed(1, 2), next()),
  ],
  [
    'get-filter',
    'a long batch',
    (bad) =>
      gotBatch(stream(), { seq: 1, next_by_subj: 'a', batch: bad ? 1 : 2 }, pushed(1, 2), next()),
  ],
  [
    'get-by-subject',
    'the last of each subject',
    (bad) => gotBatch(stream(), { multi_last: ['>'] }, pushed(bad ? 2 : 3), next()),
  ],
  [
    'counts',
    'the peers',
    (bad) => fields.grouped(stream({ num_replicas: 2 }), ['n1', bad ? 'n1' : 'n2'], next()),
  ],
  [
    'reply-fields',
    'the time of a creation',
    (bad) =>
      fields.dated(
        { created: new Date(bad ? 900 : 5).toISOString() },
        { id: 'r1', began: 0, ended: 10 },
        { id: 'r2', began: 900, ended: 910 },
        0,
      ),
  ],
  [
    'reply-fields',
    'a state',
    (bad) =>
      fields.measured(stream(), { ...range(1), bytes: 99, num_subjects: bad ? 2 : 1 }, next()),
  ],
  [
    'reply-fields',
    'a purge',
    (bad) =>
      fields.removed(
        stream(),
        { ...next(), keep: 1, filter: '>' },
        { success: true, purged: bad ? 3 : 2 },
      ),
  ],
  [
    'reply-fields',
    'a header',
    (bad) => seen(stream(), { ...message(1), head: bad ? '' : 'Nats-Msg-Id: k1' }, next()),
  ],
  [
    'reply-fields',
    'a setting',
    (bad) =>
      fields.configured(
        stream({ max_msgs: 5 }),
        stream({ max_msgs: bad ? 6 : 5 }).configs[0],
        next(),
      ),
  ],
  [
    'reply-fields',
    'a consumer',
    (bad) =>
      fields.reported(
        ...acking([]),
        {
          stream_name: 's',
          name: 'c1',
          config: { ack_policy: 'explicit' },
          num_pending: bad ? 4 : 3,
        },
        next(),
      ),
  ],
  [
    'reply-fields',
    'a delivery',
    (bad) =>
      fields.labelled(
        ...acking([]),
        { ...message(1), nth: 1, stream: 's', consumer: 'c1', count: bad ? 0 : 1 },
        next(),
      ),
  ],
  [
    'reply-fields',
    'a refusal',
    (bad) => {
      const history = stream();
      return fields.contradicted(
        history,
        sent(history, { expects: { of: 'stream', seq: 1 } }),
        bad ? 2 : 3,
        now(),
      );
    },
  ],
  [
    'limits',
    'max_msg_size',
    (bad) => {
      const history = stream({ max_msg_size: bad ? 1 : 2 });
      return fields.acknowledged(history, sent(history), { stream: 's' });
    },
  ],
  [
    'counts',
    'a subject',
    (bad) =>
      fields.counted(
        stream(),
        { ...range(1), consumer_count: 1, subjects: { a: bad ? 2 : 3 } },
        next(),
      ),
  ],
  [
    'consumer-filter',
    'a start',
    (bad) => watched(stream(), 'a', pushed(2), next(), 'by_start_sequence', bad ? 3 : 2),
  ],

  ['one-message-per-sequence', 'two confirmations', (bad) => stored(stream(), bad ? 3 : 4)],
  [
    'one-message-per-sequence',
    'a read',
    (bad) => seen(stream(), message(bad ? 4 : 3, 'm3'), next()),
  ],
  [
    'atomic-batch',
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
      const began = now();
      yield* stored(history, 5);
      yield* stored(history, 4, bad ? {} : { began });
    },
  ],
  [
    'only-published-messages',
    'damage',
    (bad) => seen(stream(), message(1, bad ? 'm1 x' : 'm1'), next()),
  ],
  ['no-refused-message', 'a refusal', (bad) => stored(stream(), 4, { isRefused: bad })],
  ['deduplication', 'stored twice', (bad) => stored(stream(), 4, { key: bad ? 'k1' : 'k4' })],
  [
    'duplicate-sequence',
    'dropped',
    (bad) => {
      const history = stream();
      return duplicate(history, sent(history, { key: 'k1' }), bad ? 2 : 1, now());
    },
  ],
  [
    'expected-sequence',
    'the stream',
    (bad) => stored(stream(), 4, { expects: { of: 'stream', seq: bad ? 2 : 3 } }),
  ],
  [
    'expected-subject-sequence',
    'a key',
    (bad) =>
      stored(stream({ max_msgs_per_subject: 1 }), 4, {
        expects: { of: 'subject', seq: bad ? 2 : 3 },
      }),
  ],
  [
    'no-skipped-delivery',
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
  ['no-lost-consumer', 'not found', (bad) => inspected(...acking([]), bad ? null : 0, next())],
  ['stream-available', 'silence', (bad) => reached('s', !bad)],
  ['at-least-once', 'one is left', (bad) => drained(...acking(bad ? [1, 3] : [1, 2, 3]), next())],
  [
    'no-refused-message',
    'a deposed leader',
    function* (bad) {
      const history = stream({ num_replicas: bad ? 1 : 3 }, true);
      const write = sent(history);
      yield* declined(history, write);
      yield* seen(history, message(4), next());
    },
  ],
  [
    'only-duplicates-dropped',
    'a new id',
    (bad) => {
      const history = stream();
      return duplicate(history, sent(history, { key: bad ? 'k4' : 'k1' }), 1, now());
    },
  ],
  ['consumer-filter', 'a watch', (bad) => watched(stream(), bad ? 'b' : 'a', pushed(1), next())],
  [
    'delivery-order',
    'a repetition',
    (bad) => watched(stream(), 'a', pushed(1, bad ? 1 : 2), next()),
  ],
  [
    'no-skipped-delivery',
    'the last of a key',
    (bad) => {
      const all = [...pushed(3), { ...message(4), subject: 'b', nth: bad ? 1 : 2 }].slice(
        bad ? 1 : 0,
      );
      return watched(publishing({ subject: 'b' }), undefined, all, next(), 'last_per_subject');
    },
  ],
  [
    'no-deleted-consumer',
    'found',
    (bad) => {
      const [history, consumer] = acking([]);
      return inspected(history, { ...consumer, deletion: next() }, bad ? 0 : null, next());
    },
  ],
  ['consumer-available', 'silence', (bad) => reached('c1', !bad, 'consumer')],
  ['pending-count', 'one too many', (bad) => drained(...acking([1, 2, 3]), next(), bad ? 1 : 0)],
];

test.each(cases)('%s: %s', (rule, _, history) => {
  expect([...history(false)]).toEqual([]);
  expect(new Set([...history(true)].map(([name]) => name))).toEqual(new Set([rule]));
});

test('every rule has a case', () => {
  expect(new Set(cases.map(([rule]) => rule))).toEqual(new Set([...ALWAYS, ...EVENTUALLY]));
});

test('a key names the kind of purge and a restart, but no sequence', () => {
  const keyAfter = (purge: object, mayHaveRestarted: boolean) => {
    const history = removing(purge);
    const [finding] = holds(history, 1);
    return finding && keyOf(finding, history, { mayHaveRestarted, isEncrypted: false });
  };
  expect([
    keyAfter({ below: 2 }, false),
    keyAfter({ below: 3 }, false),
    keyAfter({ keep: 1 }, true),
  ]).toEqual([
    'purged up to a sequence, without a restart',
    'purged up to a sequence, without a restart',
    'purged with keep, after a restart',
  ]);
});

test('a retained message has the key of the known bug only behind one that was given up', () => {
  const details = [[1, 2], [2]].map((acknowledged) => {
    const history = stream({ retention: 'interest' });
    history.consumers[0] = {
      ...next('c1'),
      config: { ack_policy: 'explicit', max_deliver: 1 },
      acks: [],
    };
    acking(acknowledged, history);
    return [...retained(history, range(2), next())][0]?.[2];
  });
  expect(details).toEqual(['interest', 'interest behind a message at max_deliver']);
});

test('differing replicas have the key of the known bug only if a consumer came late', () => {
  const history = stream({ retention: 'interest' });
  const states = new Map([
    ['n1', range(1)],
    ['n2', range(2)],
  ]);
  const detail = () => [...compared(history, states)][0]?.[2];
  expect(detail()).toBe('counts under interest retention');
  history.consumers[0] = { ...next('c1'), config: { ack_policy: 'explicit' }, acks: [] };
  expect(detail()).toBe('counts after a message that precedes its consumers');
});
