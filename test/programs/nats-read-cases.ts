/** Right and wrong histories for the rules about what a stream says that it holds. */
import { inspected } from '../../scenarios/servers/nats/judge/deliveries.ts';
import {
  compared,
  copied,
  described,
  got,
  listed,
  retained,
} from '../../scenarios/servers/nats/judge/reads.ts';
import {
  acking,
  holds,
  message,
  next,
  publishing,
  range,
  removing,
  sent,
  stream,
  unanswered,
  type Case,
} from './nats-histories.ts';

export const readCases: Case[] = [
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
    'no-deleted-message',
    'a deletion',
    (bad) => holds(removing({ only: 1, ...(!bad && unanswered) }), 1),
  ],
  ['no-purged-message', 'a stale member', (bad) => holds(removing({}, stream({}, !bad)), 1)],
  [
    'no-purged-message',
    'a current member',
    (bad) => holds(publishing({}, removing({}, stream({}, true))), bad ? 3 : 4, 4),
  ],
  [
    'rollup',
    'a subject',
    (bad) => holds(publishing({ rollup: 'sub', subject: bad ? 'a' : 'b' }), 1, 4),
  ],
  ['limits', 'max_msgs', (bad) => holds(stream({ max_msgs: 2 }), bad ? 1 : 2)],
  ['subject-limit', 'a key', (bad) => holds(stream({ max_msgs_per_subject: 1 }), bad ? 2 : 3)],
  [
    'state-adds-up',
    'the count',
    (bad) => listed(stream(), { ...range(1), messages: bad ? 4 : 3 }, next()),
  ],
  [
    'get-filter',
    'a get',
    (bad) => got(stream(), { last_by_subj: bad ? 'b' : 'a' }, message(3), next()),
  ],
  ['no-lost-stream', 'not found', (bad) => described(stream(), bad ? null : 'first', next())],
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
    'no-deleted-stream',
    'a stream',
    (bad) =>
      described(
        Object.assign(stream(), { deletion: next(), hasOpenCommand: !bad }),
        'first',
        next(),
      ),
  ],
  [
    'get-by-subject',
    'a key',
    (bad) => got(stream(), { last_by_subj: 'a' }, message(bad ? 2 : 3), next()),
  ],
  ['last-sequence', 'the state', (bad) => holds(stream(), 1, bad ? 2 : 3)],
  [
    'retention',
    'a queue',
    (bad) =>
      retained(acking([1], stream({ retention: 'workqueue' }))[0], range(bad ? 1 : 2), next()),
  ],
  ['expiry', 'max_age', (bad) => retained(stream({ max_age: bad ? 1e6 : 1e9 }), range(1), next())],
  [
    'replicas-agree',
    'the count',
    (bad) =>
      compared(
        stream(),
        new Map([
          ['a', range(1)],
          ['b', range(bad ? 2 : 1)],
        ]),
      ),
  ],
  [
    'complete-copy',
    'a gap',
    (bad) => copied(bad ? stream() : removing({ only: 2 }), ['m1', 'm3'], next()),
  ],
  [
    'copy-order',
    'a repetition',
    (bad) => copied(stream(), ['m1', 'm2', 'm3', bad ? 'm3' : 'm4'], next()),
  ],
  [
    'no-lost-message',
    'an open write that cannot succeed',
    (bad) => {
      const history = stream({ max_msgs: 3 });
      sent(history, { expects: { of: 'subject', seq: bad ? 0 : 3 } });
      return holds(history, 2);
    },
  ],
  [
    'no-evicted-message',
    'a purge',
    (bad) => holds(removing({ below: 2 }, stream({ max_age: 1e6 })), bad ? 1 : 2),
  ],
  [
    'atomic-stream-setup',
    'a retry',
    (bad) => described(Object.assign(stream(), { creations: 2 }), bad ? null : 'first', next()),
  ],
  [
    'no-lost-message',
    'an interrupted setup of its consumer',
    (bad) => {
      const [history, consumer] = acking([], stream({ retention: 'interest' }));
      consumer.wasInterrupted = true;
      return holds(history, bad ? 4 : 1);
    },
  ],
  [
    'atomic-consumer-setup',
    'an interrupted setup',
    function* (bad) {
      const [history, consumer] = acking([], stream({ retention: 'interest' }));
      consumer.wasInterrupted = true;
      yield* inspected(history, consumer, bad ? null : 0, next());
    },
  ],
  ['get-by-sequence', 'nothing', (bad) => got(stream(), { seq: bad ? 3 : 4 }, null, next())],
];
