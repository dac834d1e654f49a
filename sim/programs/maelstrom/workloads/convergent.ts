/** broadcast, g-set, g-counter and pn-counter: eventually every node has every update. */
import { z } from 'zod';
import { anomalyOfSet, counter, questionOf } from '../../../../invariants/history/index.ts';
import type { ClientHistory, History } from '../../../history/index.ts';
import { list, replyOf } from '../messages.ts';
import { nodeOf } from '../topology.ts';
import { shape, translated, verdictOf } from './checked.ts';
import type { Body, Workload } from './workload.ts';

const read: Body = { type: 'read' };

/** The type of an update, its field, and the field of a read's reply. */
type SetFields = readonly [add: string, element: string, elements: string];

export const setFields: Readonly<Record<string, SetFields>> = {
  broadcast: ['broadcast', 'message', 'messages'],
  'g-set': ['add', 'element', 'value'],
};

/** In the vocabulary of the set model. */
export function asSet(history: ClientHistory, [, element, elements]: SetFields): History {
  return translated(
    history,
    (request) => (request.type === 'read' ? read : { type: 'add', value: request[element] }),
    (request, reply) => (request.type === 'read' ? reply[elements] : null),
  );
}

function growingSet(name: string, title: string): Workload {
  const fields = setFields[name] as SetFields;
  const [add, element, elements] = fields;
  return {
    title,
    requestShapes: shape('read').or(shape(add, { [element]: z.number().or(z.string()) })),
    replies: {
      [add]: replyOf(),
      read: replyOf({ [elements]: list() }),
    },
    requests(_, draw) {
      let next = 0;
      return () => (draw(2) === 0 ? read : { type: add, [element]: next++ });
    },
    finalRequest: () => read,
    isEventual: true,
    check(history, config, finalUs) {
      const operations = asSet(history, fields);
      const worst = worstFinalRead(operations, finalUs);
      // The checker treats the last read as the final one.
      const upTo = operations.slice(0, worst + 1);
      if (worst < 0) return 'no final read succeeded';
      const reader = `the final read of n${nodeOf(history[worst]?.client ?? '', config)}`;
      const finals = operations.filter(({ invokedAt }) => invokedAt >= finalUs);
      return anomalyOfSet(upTo, reader, new Set(finals.flatMap(({ output }) => output ?? [])));
    },
  };
}

/** The position of a final read that lacks a known element; if there is none, of the last. */
function worstFinalRead(history: History, finalUs: number): number {
  const known = new Set<unknown>();
  for (const [position, { input, output, outcome, invokedAt }] of history.entries()) {
    if (outcome !== 'ok') continue;
    const elements = (output ?? [(input as Body)['value']]) as readonly unknown[];
    if (invokedAt < finalUs) for (const one of elements) known.add(one);
    else if (new Set(elements.filter((one) => known.has(one))).size < known.size) return position;
  }
  return history.findLastIndex(
    ({ outcome, invokedAt }) => outcome === 'ok' && invokedAt >= finalUs,
  );
}

function sum(leastDelta: number): Workload {
  return {
    title: 'eventually every node reads the sum of all additions',
    requestShapes: shape('read').or(shape('add', { delta: z.int() })),
    replies: { add: replyOf(), read: replyOf({ value: z.int() }) },
    requests: (_, draw) => () =>
      draw(2) === 0 ? read : { type: 'add', delta: leastDelta + draw(5 - leastDelta) },
    finalRequest: () => read,
    isEventual: true,
    check(history, _, finalUs) {
      const operations = translated(
        history,
        (request) => (request.type === 'read' ? read : { type: 'add', by: request['delta'] }),
        (request, reply) => (request.type === 'read' ? reply['value'] : null),
      );
      const request = { consistency: 'eventual', quiescentAt: finalUs };
      return verdictOf(questionOf(operations, counter(), request));
    },
  };
}

export const broadcast = growingSet('broadcast', 'eventually every node has every message');
export const gSet = growingSet('g-set', 'eventually every node has every element');
export const gCounter = sum(0);
export const pnCounter = sum(-5);
