/** File and line in the user's code: where a program threw, and where it is stuck. */
import { stripVTControlCharacters } from 'node:util';
import { NO_LISTENER, type World } from '../../engine/index.ts';
import { ms } from '../../faults/index.ts';
import { findWaits, programOn, type ProgramState } from '../cluster/index.ts';
import { cut } from '../wire/index.ts';
import type { Connection } from './connection.ts';
import { STUCK_US } from './exchange.ts';
import { ownLineIn } from '../../report/story/index.ts';

type End = NonNullable<ProgramState['ended']>;

const CRASHES = ['programs/no-uncaught-error', 'service/no-exit'];
const MAY_FOLLOW =
  'An error still ends the function that throws it. If that explains this failure, ' +
  'accept only the crash, without `continue`';
const MOST_WAITS = 3;
/** The request also has a line of its own. */
const LONGEST_QUOTE = 120;

/** `exits with code 2`, `exits with an uncaught TypeError: no id (at worker.ts:12)` */
export function endText({ code, error, summary }: End): string {
  if (summary !== undefined)
    return stripVTControlCharacters(summary)
      .replace(/^exited/, 'exits')
      .replace(/^was/, 'is');
  if (error === undefined) return code === 0 ? 'exits' : `exits with code ${code}`;
  const [first = ''] = stripVTControlCharacters(error).split('\n');
  const place = ownLineIn(error);
  return `exits with an uncaught ${first}${place === undefined ? '' : ` (at ${place})`}`;
}

/** The crashes that `known` has let a process survive in this run. */
export function survivalTexts({ known, config }: World): string[] {
  const names = (known?.entries ?? [])
    .filter((index) => index !== known?.ending)
    .flatMap((index) => config.known?.[index] ?? [])
    .filter((entry) => entry.continue === true && CRASHES.includes(entry.invariant))
    .map(({ key, message }) => key ?? message);
  const texts = [...new Set(names)].map(
    (name) => `Schism kept a process alive after this crash, as if it were only logged: ${name}`,
  );
  return names.every((name) => name?.includes(NO_LISTENER)) ? texts : [...texts, MAY_FOLLOW];
}

/** Where the user's programs wait at the end of a failed run. */
export function waitTexts(
  { nodes, now, violation }: World,
  connections: ReadonlyMap<string, Connection>,
  isHang: boolean,
): string[] {
  return nodes.flatMap(({ id }, node) => {
    const state = programOn(nodes[node]);
    if (state === null) return [];
    const { life, ended } = state;
    if (!life.isUserCode) return [];
    if (ended?.error !== undefined) {
      // An error that a library created outside any call from user code has no user frame.
      const isPlaceless = id === violation?.node && ownLineIn(ended.error) === undefined;
      const place = isPlaceless ? findWaits(life, Infinity).thrownAt : null;
      return place === null ? [] : [`${id} got the error from the await at ${place}`];
    }
    if (ended === null ? !isHang : ended.isDone !== true) return [];
    const { pending, sockets } = findWaits(
      life,
      ended === null ? (now - STUCK_US) / 1000 : Infinity,
    );
    // A `then` may hold nothing up, so it is shown only in a hang without an `await`.
    const isAwaiting = pending.some(({ kind }) => kind === 'await');
    const shown = pending.filter(({ kind }) => kind === 'await' || (!isAwaiting && isHang));
    const awaits = shown
      .filter(({ place }, i) => shown.findIndex((other) => other.place === place) === i)
      .slice(0, MOST_WAITS)
      .map(({ place, since, kind }) => {
        const where = `at ${place} since ${ms(since * 1000)}`;
        if (kind === 'then') return `${id} has had a pending \`then\` ${where}`;
        return ended === null
          ? `${id} has been waiting ${where}`
          : `${id} had been waiting ${where} when it exited with nothing left to run`;
      });
    if (ended !== null) return awaits;
    const stuck = [...connections].flatMap(([key, connection]) => {
      if (connection.exchanges[0]?.from !== node) return [];
      const request = connection.exchanges.find(
        ({ isRequest, isOpen, sentAt }) => isRequest && isOpen && now - sentAt >= STUCK_US,
      );
      const place = sockets.get(key);
      const used = place === undefined ? '' : ` (last used at ${place})`;
      const halfOpen = connection.halfOpenText();
      if (halfOpen !== null) return [`${halfOpen}${used}`];
      if (request === undefined || place === undefined) return [];
      const quote = cut(request.decoded.text(), LONGEST_QUOTE);
      return [`${id} has no reply to ${quote} on its connection${used}`];
    });
    return [...awaits, ...stuck.slice(0, MOST_WAITS)];
  });
}
