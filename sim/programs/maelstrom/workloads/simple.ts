/** echo and unique-ids. */
import { canonical } from '../../../engine/index.ts';
import { models, named, questionOf } from '../../../../invariants/history/index.ts';
import type { Model } from '../../../../invariants/history/index.ts';
import { asSent, exactJson } from '../../../support/values/index.ts';
import { replyOf } from '../messages.ts';
import { anything, shape, translated, verdictOf } from './checked.ts';
import type { Body, Workload } from './workload.ts';

export const echo: Workload = {
  title: 'every reply holds the payload of its request',
  requestShapes: shape('echo', { echo: anything }),
  replies: { echo: replyOf({ echo: anything }) },
  requests: (_, draw) => () => ({ type: 'echo', echo: `Please echo ${draw(128)}` }),
  check(history) {
    for (const [position, { client, input, output }] of history.entries()) {
      if (output === undefined) continue;
      const [sent, got] = [input, output as Body].map((body) => canonical(body['echo']));
      if (sent === got) continue;
      return named('wrong echo', `${client} sent ${sent} and got ${got} back`, [position]);
    }
    return null;
  },
};

export const uniqueIds: Workload = {
  title: 'no id is generated twice',
  requestShapes: shape('generate'),
  replies: { generate: replyOf({ id: anything }) },
  requests: () => () => ({ type: 'generate' }),
  check(history) {
    const ids = translated(
      history,
      (_, reply) => ({ type: 'generate', id: reply?.['id'] }),
      (_, reply) => reply['id'],
    );
    const verdict = verdictOf(questionOf(ids, models['unique-ids']?.() as Model));
    if (verdict === null || typeof verdict === 'string') return verdict;
    const id = exactJson(
      asSent((history[verdict.positions.at(-1) ?? 0]?.output ?? {}) as Body)['id'],
    );
    const hint =
      Math.abs(Number(id)) > Number.MAX_SAFE_INTEGER
        ? '; it exceeds 2^53, so a double in the node may have rounded it'
        : '';
    return named('duplicate id', `the id ${id} was generated twice${hint}`, verdict.positions);
  },
};
