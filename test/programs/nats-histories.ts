/** Builds the histories of a stream for the tests of the JetStream rules. */
import { expect } from 'vitest';
import type { Findings, Rule } from '../../scenarios/servers/nats/judge/findings.ts';
import { History } from '../../scenarios/servers/nats/judge/history.ts';
import type {
  Config,
  Consumer,
  Removal,
  Write,
} from '../../scenarios/servers/nats/judge/history.ts';
import { listed } from '../../scenarios/servers/nats/judge/reads.ts';
import { confirmed } from '../../scenarios/servers/nats/judge/writes.ts';

/** `bad` selects the wrong history. */
export type Case = [Rule, string, (bad: boolean) => Findings];

let time = 0;
export const now = () => time;
/** Each comes after all earlier ones. */
export const next = (id = `r${time}`) => ({
  id,
  began: ++time,
  ended: ++time,
  host: 'nats',
  connections: 0,
});
export const message = (seq: number, body = `m${seq}`) => ({ seq, subject: 'a', body });
export const pushed = (...seqs: number[]) =>
  seqs.map((seq, i) => ({ ...message(seq), nth: i + 1 }));

export function sent(history: History, more: Partial<Write> = {}): Write {
  const id = `m${history.writes.size + 1}`;
  const write = { ...next(id), ended: Infinity, subject: 'a', body: id, ...more };
  history.writes.set(id, write);
  return write;
}

export const stored = (history: History, seq: number, more?: Partial<Write>) =>
  confirmed(history, sent(history, more), seq, ++time);

/** It has the consumer c1, and has confirmed m1 to m3, with the ids k1 to k3. */
export function stream(config: Partial<Config> = {}, isClustered = false): History {
  const usual = { name: 's', description: 'first', retention: 'limits', num_replicas: 1 } as const;
  const history = new History({ ...next('first'), ...usual, ...config }, isClustered);
  history.consumers.push({ ...next('c1'), config: { ack_policy: 'explicit' }, acks: [] });
  for (const seq of [1, 2, 3]) expect([...stored(history, seq, { key: `k${seq}` })]).toEqual([]);
  return history;
}

export function acking(seqs: number[], history = stream(), more = {}): [History, Consumer] {
  const consumer = history.consumers[0] as Consumer;
  consumer.acks.push(...seqs.map((seq) => ({ ...next(), seq, ...more })));
  return [history, consumer];
}

export function removing(removal: Partial<Removal>, history = stream()): History {
  history.removals.push({ ...next(), ...removal });
  return history;
}

export function publishing(more: Partial<Write>, history = stream()): History {
  expect([...stored(history, 4, more)]).toEqual([]);
  return history;
}

export const range = (first_seq: number, last_seq = 3) => ({
  first_seq,
  last_seq,
  messages: last_seq - first_seq + 1,
  bytes: 1,
});
export const holds = (history: History, first: number, last?: number) =>
  listed(history, range(first, last), next());
export const unanswered = { ended: Infinity };
