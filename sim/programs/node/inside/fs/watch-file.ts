/** `watchFile`, which polls a file's attributes, as Node does. */
import { EventEmitter } from 'node:events';
import { posix } from 'node:path';
import type { Timer } from '../timer-queue.ts';
import { setInterval } from '../timers.ts';
import { expectFunction } from '../wrong-argument.ts';
import { integer, pathOf, type Options } from './arguments.ts';
import { statsOf } from './stats.ts';
import { lookUp, ownMap } from './tree.ts';

type Listener = (...given: unknown[]) => void;

class StatWatcher extends EventEmitter {
  private readonly timer: Timer;

  constructor(path: string, { interval = 5007, bigint, persistent = true }: Options) {
    super();
    const look = () => {
      const inode = lookUp(path);
      const key = [inode?.number, inode?.modified, inode?.changed, inode?.data.cached.number];
      return { stats: statsOf(inode, bigint === true), key: key.join(), isMissing: inode === null };
    };
    let last = look();
    if (last.isMissing) process.nextTick(() => this.emit('change', last.stats, last.stats));
    const poll = () => {
      const before = last;
      last = look();
      if (last.key !== before.key) this.emit('change', last.stats, before.stats);
    };
    this.timer = setInterval(poll, integer(interval, 'interval', 0, 2 ** 32 - 1));
    if (!persistent) this.unref();
  }
  ref(): this {
    this.timer.ref();
    return this;
  }
  unref(): this {
    this.timer.unref();
    return this;
  }
  stop(): void {
    if (this.timer._destroyed) return;
    this.timer.close();
    process.nextTick(() => this.emit('stop'));
  }
}

const watchers = (): Map<string, StatWatcher> => ownMap('watched files');

export function watchFile(given: unknown, second: unknown, third?: unknown): EventEmitter {
  const path = posix.resolve(pathOf(given));
  const hasOptions = typeof second === 'object' && second !== null;
  const listener = hasOptions ? third : second;
  expectFunction('listener', listener);
  const options = (hasOptions ? second : {}) as Options;
  const watcher = watchers().get(path) ?? new StatWatcher(path, options);
  watchers().set(path, watcher);
  return watcher.on('change', listener);
}

export function unwatchFile(given: unknown, listener?: unknown): void {
  const path = posix.resolve(pathOf(given));
  const watcher = watchers().get(path);
  if (watcher === undefined) return;
  if (typeof listener === 'function') watcher.off('change', listener as Listener);
  else watcher.removeAllListeners('change');
  if (watcher.listenerCount('change') > 0) return;
  watcher.stop();
  watchers().delete(path);
}
