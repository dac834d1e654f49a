/** Locks in Redis: a key that one client set with NX, and that others are still refused. */
import { ms } from '../../../faults/index.ts';
import type { Exchange } from '../exchange.ts';
import { count, some } from '../../../report/story/index.ts';
import { cut, fewOf, isOld, type Ending } from './ending.ts';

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
    const { places = [], isWrite, lock } = command.decoded.access?.() ?? {};
    const [name, isDone] = [`${command.to} ${places[0]}`, command.reply?.isDone];
    if (lock && isDone === false) locks.get(name)?.refused.push(command);
    else if (lock && isDone) locks.set(name, { taken: command, refused: [] });
    else if (isWrite && isDone !== false) {
      // Any other write to the key may have changed its owner.
      for (const key of places) locks.delete(`${command.to} ${key}`);
    }
  }
  const texts = [...locks.values()].flatMap(({ taken, refused }) => {
    const last = refused.at(-1);
    if (last === undefined || !isOld(ending, taken.sentAt)) return [];
    // A key that expires may be gone by now, unless it was refused a moment ago.
    if (taken.decoded.access?.().lock === 'expiring' && isOld(ending, last.sentAt)) return [];
    const name = (node: number) => world.nodeIds[node] ?? '';
    const others = some([...new Set(refused.map(({ from }) => name(from)))]);
    const holds = `${name(taken.from)} took a lock in ${name(taken.to)} at ${ms(taken.sentAt)}`;
    const waits = `${others} asked for it ${count(refused.length, 'time')} in vain`;
    return [`${holds} (${cut(taken.decoded.text())}); ${waits}, last at ${ms(last.sentAt)}`];
  });
  return fewOf(texts, 'locks');
}
