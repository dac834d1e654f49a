/** Locks in Redis: a key that one client set with NX, and that others are still refused. */
import { ms } from '../../../faults/index.ts';
import type { Exchange } from '../exchange.ts';
import { count, some } from '../format.ts';
import { cut, fewOf, isOld, type Ending } from './ending.ts';

const TAKES = /^(?:setnx (\S+) |set (\S+) .* nx\b)/i;
const READS = /^(?:get|exists|p?ttl|watch) /i;

interface Lock {
  readonly taken: Exchange;
  readonly refused: Exchange[];
}

export function redisLockTexts(ending: Ending): string[] {
  if (!ending.isHang) return [];
  const { connections, world } = ending;
  const commands = [...connections.values()]
    .flatMap(({ exchanges }) => exchanges.filter(({ reply }) => reply?.name === 'Reply'))
    .sort((a, b) => a.line.order - b.line.order);
  /** By server and key. */
  const locks = new Map<string, Lock>();
  for (const command of commands) {
    const [text, reply] = [command.decoded.text(), command.reply?.text() ?? ''];
    const [, one, key = one] = TAKES.exec(text) ?? [];
    const name = `${command.to} ${key}`;
    if (key !== undefined && /^(?:nil|0)$/.test(reply)) locks.get(name)?.refused.push(command);
    else if (key !== undefined && /^(?:OK|1)$/.test(reply)) {
      locks.set(name, { taken: command, refused: [] });
    } else if (!READS.test(text) && !/^(?:nil|0)$/.test(reply)) {
      // Any other command that names the key may have changed its owner.
      for (const word of text.split(' ')) locks.delete(`${command.to} ${word}`);
    }
  }
  const texts = [...locks.values()].flatMap(({ taken, refused }) => {
    const last = refused.at(-1);
    if (last === undefined || !isOld(ending, taken.sentAt)) return [];
    // A key that expires may be gone by now, unless it was refused a moment ago.
    if (/ [ep]x(?:at)? /i.test(taken.decoded.text()) && isOld(ending, last.sentAt)) return [];
    const name = (node: number) => world.nodeIds[node] ?? '';
    const others = some([...new Set(refused.map(({ from }) => name(from)))]);
    const holds = `${name(taken.from)} took a lock in ${name(taken.to)} at ${ms(taken.sentAt)}`;
    const waits = `${others} asked for it ${count(refused.length, 'time')} in vain`;
    return [`${holds} (${cut(taken.decoded.text())}); ${waits}, last at ${ms(last.sentAt)}`];
  });
  return fewOf(texts, 'locks');
}
