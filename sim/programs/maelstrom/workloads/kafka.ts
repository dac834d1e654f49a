/** kafka: clients that append to logs, poll them, and commit and resume their positions. */
import { z } from 'zod';
import { list, replyOf } from '../messages.ts';
import { anything, shape } from './checked.ts';
import { checkLogs, type Offsets, type Polled } from './kafka-check.ts';
import { Keys } from './keys.ts';
import type { Body, Workload } from './workload.ts';

const offsets = z.record(z.string(), z.int());
const keysOf = (body: Body) => (body['keys'] ?? []) as readonly string[];

export const kafka: Workload = {
  title: 'an offset has one message, and consumers miss none',
  requestShapes: z.union([
    shape('send', { key: z.string(), msg: anything }),
    ...['poll', 'commit_offsets'].map((type) => shape(type, { offsets })),
    ...['poll', 'commit_offsets', 'list_committed_offsets'].map((type) =>
      shape(type, { keys: z.array(z.string()) }),
    ),
  ]),
  replies: {
    send: replyOf({ offset: z.int() }),
    poll: replyOf({ msgs: z.record(z.string(), list(z.tuple([z.int(), z.unknown()]))) }),
    commit_offsets: replyOf(),
    list_committed_offsets: replyOf({ offsets }),
  },
  requests({ key_count: count = 4, max_writes_per_key: most }, draw) {
    const keys = new Keys(count, most, draw);
    return () => {
      const kind = draw(8);
      if (kind < 4) {
        const key = keys.any();
        return { type: 'send', key: String(key), msg: keys.write(key) };
      }
      const type = kind < 6 ? 'poll' : kind === 6 ? 'commit_offsets' : 'list_committed_offsets';
      return { type, keys: keys.active.map(String) };
    };
  },
  finalRequest(earlier) {
    const keys = earlier.flatMap(({ type, key }) => (type === 'send' ? [key as string] : []));
    return { type: 'poll', offsets: Object.fromEntries(keys.map((key) => [key, 0])) };
  },
  // A client remembers for each key the offset at which its next poll begins.
  session: {
    fill(memory, planned) {
      if (planned.type === 'list_committed_offsets' || !('keys' in planned)) return planned;
      const next = keysOf(planned).map((key) => [key, (memory as Offsets)[key] ?? 0] as const);
      const done = next.flatMap(([key, offset]) =>
        offset > 0 ? [[key, offset - 1] as const] : [],
      );
      return planned.type === 'commit_offsets' && done.length > 0
        ? { type: planned.type, offsets: Object.fromEntries(done) }
        : { type: 'poll', offsets: Object.fromEntries(next) };
    },
    learn(memory, request, completion) {
      if (completion.type !== 'ok') return memory;
      const reply = completion.value as Body;
      const next = { ...memory };
      if (request.type === 'list_committed_offsets') {
        const listed = reply['offsets'] as Offsets;
        for (const key of keysOf(request)) next[key] = Math.max(0, listed[key] ?? 0);
      }
      const polled = request.type === 'poll' ? (reply['msgs'] as Polled) : {};
      for (const [key, entries] of Object.entries(polled)) {
        for (const [offset] of entries) next[key] = offset + 1;
      }
      return next;
    },
  },
  check: checkLogs,
};
