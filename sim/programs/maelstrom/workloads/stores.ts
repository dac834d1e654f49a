/** lin-kv, txn-list-append and txn-rw-register. */
import { z } from 'zod';
import {
  firstOf,
  map,
  questionOf,
  type TransactionModel,
} from '../../../../invariants/history/index.ts';
import type { Plain } from '../../../engine/index.ts';
import type { ClientHistory } from '../../../history/index.ts';
import { list, replyOf } from '../messages.ts';
import { anything, isAnomaly, shape, translated, verdictOf } from './checked.ts';
import { Keys } from './keys.ts';
import type { Anomaly, Body, Workload } from './workload.ts';

const NO_SUCH_KEY = 20;

export const linKv: Workload = {
  title: 'reads, writes and compare-and-sets are linearizable',
  requestShapes: z.union([
    shape('read', { key: anything }),
    shape('write', { key: anything, value: anything }),
    shape('cas', { key: anything, from: anything, to: anything }),
  ]),
  replies: { write: replyOf(), read: replyOf({ value: anything }), cas: replyOf() },
  answers: { read: [NO_SUCH_KEY], cas: [NO_SUCH_KEY, 22] },
  requests({ key_count: count = 1, max_writes_per_key: most }, draw) {
    const keys = new Keys(count, most, draw);
    return () => {
      const [key, kind] = [keys.any(), draw(4)];
      if (kind < 2) return { type: 'read', key };
      if (kind === 2) return { type: 'write', key, value: keys.write(key) };
      return {
        type: 'cas',
        key,
        from: Math.max(0, keys.latest(key) - draw(2)),
        to: keys.write(key),
      };
    };
  },
  check(history, _, finalUs) {
    const operations = translated(
      history,
      (request) => ({ ...request, key: JSON.stringify(request['key']) }),
      ({ type }, reply) => {
        const isAbsent = reply['code'] === NO_SUCH_KEY;
        if (type === 'cas' && isAbsent) return { swapped: false, saw: null };
        if (type === 'cas') return { swapped: reply.type === 'cas_ok' };
        return reply.type === 'read_ok' ? (reply['value'] ?? null) : null;
      },
    );
    const question = questionOf(operations, map());
    if (history.some(({ invokedAt }) => invokedAt >= finalUs)) {
      return verdictOf({ ...question, finalReads: finalUs });
    }
    const verdict = verdictOf(question);
    if (!isAnomaly(verdict) || finalUs === Infinity) return verdict;
    // Maelstrom makes no final reads. Others matter only once a run is over, when last reads exist.
    const atEnd = () => verdictOf({ ...question, finalReads: 'inferred' }) as Anomaly;
    return { ...verdict, others: () => atEnd().others?.() ?? [] };
  },
};

type Step = readonly [kind: string, key: Plain, value: Plain];

export const stepsOf = (body: Body) => body['txn'] as readonly Step[];
const withTextKeys = (body: Body, initial: Plain = null) =>
  stepsOf(body).map(([kind, key, value]) => [
    kind,
    JSON.stringify(key),
    value === initial ? null : value,
  ]);

function transactions(model: TransactionModel, write: string): Workload {
  const value = model === 'list-append' ? z.array(z.unknown()).nullable() : z.unknown();
  const step = z.union(
    [z.tuple([z.literal('r'), z.unknown(), value]), z.tuple([z.literal(write)], z.unknown())],
    { error: `expected ["r", key, what was read] or ["${write}", key, value]` },
  );
  return {
    title: 'transactions satisfy their consistency models',
    requestShapes: shape('txn', { txn: z.array(step) }),
    replies: { txn: replyOf({ txn: list(step) }) },
    requests({ key_count: count = 10, max_txn_length: length, max_writes_per_key: most }, draw) {
      const keys = new Keys(count, most, draw);
      const next = (): Step => {
        const key = keys.any();
        return draw(2) === 0 ? ['r', key, null] : [write, key, keys.write(key)];
      };
      return () => ({ type: 'txn', txn: Array.from({ length: 1 + draw(length) }, next) });
    },
    check(history, { consistency_models: levels }) {
      const altered = findAltered(history);
      if (altered !== null) return altered;
      // Maelstrom lets a register begin with 0, which is what a map of integers gives in Go.
      const writesZero = history.some(({ input }) => stepsOf(input).some((one) => one[2] === 0));
      const operations = translated(
        history,
        (request) => ({ type: 'txn', ops: withTextKeys(request) }),
        (_, reply) => withTextKeys(reply, writesZero ? null : 0),
      );
      const verdicts = levels.map((consistency) =>
        verdictOf(questionOf(operations, model, { consistency })),
      );
      const anomaly = firstOf(verdicts.filter(isAnomaly));
      return anomaly ?? verdicts.find((one) => one !== null) ?? null;
    },
  };
}

/** The checkers trust a reply to be its request with the reads filled in. */
export function isAltered(request: Body, reply: Body): boolean {
  const asked = (body: Body) =>
    JSON.stringify(stepsOf(body).map((step) => (step[0] === 'r' ? step.slice(0, 2) : step)));
  return asked(request) !== asked(reply);
}

function findAltered(history: ClientHistory): Anomaly | null {
  const position = history.findIndex(
    ({ input, output }) => output !== undefined && isAltered(input, output as Body),
  );
  const message = 'a reply is not its transaction with the reads filled in';
  const key = 'malformed reply';
  return position < 0 ? null : { message, key, alias: { key }, positions: [position] };
}

export const txnListAppend = transactions('list-append', 'append');
export const txnRwRegister = transactions('rw-register', 'w');
