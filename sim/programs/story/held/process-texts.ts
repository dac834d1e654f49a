/** A process's pooled connections, its unread responses, and the emitter of its error. */
import { ms, verb } from '../../../faults/index.ts';
import type { Holdings } from '../../cluster/index.ts';
import { shortText } from '../../wire/index.ts';
import type { Connection } from '../connection.ts';
import { count } from '../../../report/story/index.ts';
import { fewOf, isOld, placed, type Ending } from './ending.ts';

/** `error`: the stack of the error that ended the process. */
export function emitterTexts(id: string, error: string, { unhandled }: Holdings): string[] {
  if (unhandled === null || !error.includes(unhandled.message)) return [];
  const { emitter, library, place } = unhandled;
  const call = library === null ? ` made at ${place}` : ` for the call at ${place}`;
  const made = `${library === null ? '' : ` made at ${library}`}${place === null ? '' : call}`;
  return [`${id} had no listener for the "error" event of the ${shortText(emitter, 60)}${made}`];
}

export function poolTexts(ending: Ending): string[] {
  const { holdings, connections, labels, world } = ending;
  return [...holdings].flatMap(([node, { pools }]) =>
    pools.flatMap(({ taken, waiting }) => {
      const id = world.nodeIds[node];
      const stuck = waiting.filter(({ at }) => isOld(ending, at * 1000));
      const [first] = stuck;
      // A program may keep a connection on purpose, so it matters only if something is stuck.
      if (first === undefined && !ending.isHang) return [];
      const unused = [...taken].flatMap(([key, { at, place }]) => {
        const connection = connections.get(key);
        const last = connection?.exchanges.findLast(({ isRequest }) => isRequest);
        if (connection === undefined || last === undefined || last.isOpen) return [];
        if (!isOld(ending, Math.max(last.sentAt, at * 1000)) || isListening(connection)) return [];
        const label = labels.get(connection) ?? id;
        const name = label === id ? `a connection to ${world.nodeIds[last.to]}` : label;
        const use =
          last.sentAt < at * 1000 - 10 ? 'never used it' : `last used it at ${ms(last.sentAt)}`;
        const took = `${id} took ${name} from its pool at ${ms(at * 1000)}${placed(place)}`;
        return [`${took}, ${use}, and has not given it back`];
      });
      const leaks = fewOf(unused, 'connections');
      if (first === undefined) return leaks;
      const wait = verb(stuck.length, 'waits', 'wait');
      const calls = `${count(stuck.length, 'call')} of ${id} ${wait}`;
      const since = `${stuck.length > 1 ? 'the first ' : ''}since ${ms(first.at * 1000)}`;
      const pool = `a pool with ${count(taken.size, 'connection')} taken`;
      return [...leaks, `${calls} for ${pool}, ${since}${placed(first.place)}`];
    }),
  );
}

/** A connection that waits for notifications is in use without sending anything. */
const isListening = ({ exchanges }: Connection): boolean =>
  exchanges.some(({ decoded }) => /(?:^|;\s*)(?:listen|[ps]?subscribe)\b/i.test(decoded.text()));

export function unreadTexts(ending: Ending): string[] {
  if (!ending.isHang) return [];
  const texts = [...ending.holdings].flatMap(([node, { unread }]) =>
    unread
      .filter(({ since }) => isOld(ending, since * 1000))
      .map(({ request, status, since, place, holdsConnection }) => {
        const response = `the ${status} response to ${shortText(request, 80)}${placed(place)}`;
        const effect = holdsConnection
          ? 'it holds its connection'
          : 'its "end" event does not come';
        const id = ending.world.nodeIds[node];
        return `${id} has left ${response} unread since ${ms(since * 1000)}, so ${effect}`;
      }),
  );
  return fewOf(texts, 'responses');
}
