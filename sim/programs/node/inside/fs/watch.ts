/** `fs.watch`. No other process uses a program's disk, so a watcher sees only its own changes. */
import { EventEmitter, on } from 'node:events';
import { posix } from 'node:path';
import { running } from '../../runtime.ts';
import { perProcess } from '../overlay.ts';
import { setImmediate } from '../timers.ts';
import { expectType } from '../wrong-argument.ts';
import { boolean, encoded, optionsOf, pathOf, type Options } from './arguments.ts';
import { find } from './tree.ts';
import { WATCHERS, type Change } from './watchers.ts';

const watchers = () => perProcess(WATCHERS, () => new Set<(change: Change) => void>());

class FSWatcher extends EventEmitter {
  private readonly work = { holds: true };
  private readonly notice: (change: Change) => void;

  constructor(given: string, options: Options) {
    super();
    const { persistent = true, signal } = options;
    const recursive = boolean(options['recursive'] ?? false, 'options.recursive');
    const emit = running().bound((...event) => this.emit('change', ...event), 'FSEVENTWRAP');
    const watched = find(given, 'watch').path;
    let pending = '';
    this.notice = ({ kind, path }) => {
      const name = posix.relative(watched, path) || posix.basename(path);
      if (/^\.\.(?:\/|$)/.test(name) || (name.includes('/') && !recursive)) return;
      // inotify merges an event with an equal one that has not been read yet.
      if (pending === `${kind} ${name}`) return;
      pending = `${kind} ${name}`;
      setImmediate(() => {
        pending = '';
        if (!watchers().has(this.notice)) return;
        emit(kind, encoded(name, options));
      });
    };
    this.work.holds = Boolean(persistent);
    watchers().add(this.notice);
    running().holding.add(this.work);
    if (signal?.aborted === true) process.nextTick(() => this.close());
    else signal?.addEventListener('abort', () => this.close());
  }
  ref(): this {
    this.work.holds = true;
    return this;
  }
  unref(): this {
    this.work.holds = false;
    return this;
  }
  close(): void {
    if (!watchers().delete(this.notice)) return;
    running().holding.delete(this.work);
    process.nextTick(() => this.emit('close'));
  }
}

export function watch(path: unknown, ...rest: unknown[]): FSWatcher {
  const [given] = rest.filter((one) => typeof one !== 'function');
  const watcher = new FSWatcher(pathOf(path, 'filename'), optionsOf(given));
  const listener = rest.find((one) => typeof one === 'function') as (() => void) | undefined;
  return listener === undefined ? watcher : watcher.on('change', listener);
}

/** `fs.promises.watch` */
export async function* watchChanges(path: unknown, options: Options = {}): AsyncGenerator<object> {
  expectType('options', 'object', options);
  boolean(options['persistent'], 'options.persistent');
  const watcher = watch(path, options);
  try {
    for await (const [eventType, filename] of on(watcher, 'change', { signal: options.signal })) {
      yield { eventType: eventType as unknown, filename: filename as unknown };
    }
  } finally {
    watcher.close();
  }
}
