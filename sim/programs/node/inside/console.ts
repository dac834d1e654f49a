/** `console`: one object for all programs, which forwards to a separate Node console for each. */
import hostConsole, { Console } from 'node:console';
import type { Writable } from 'node:stream';
import { running, runtime } from '../runtime.ts';
import { emitWarning } from './loop/warnings.ts';
import { overlay, perProcess } from './overlay.ts';
import type { Call } from './timer-queue.ts';

/**
 * Prints directly, unless the program has used `process.stdout` and may have replaced its `write`.
 */
const output = (kind: 'stdout' | 'stderr') => ({
  write(text: string): void {
    const it = running();
    const stream = Object.getOwnPropertyDescriptor(it.own.process, kind)?.value as unknown;
    if (stream === undefined) it.print(kind, text.slice(0, -1));
    else (stream as Writable).write(text);
  },
});
const streams = { stdout: output('stdout') as never, stderr: output('stderr') as never };

function createConsole(): object {
  const made = new Console({ ...streams, ignoreErrors: false, colorMode: false });
  // Node's own timers read the real clock.
  const starts = new Map<string, number>();
  const log = (method: string, label: string, data: unknown[]) => {
    const start = starts.get(label);
    if (start === undefined) return emitWarning(`No such label '${label}' for console.${method}()`);
    const ms = running().uptime() - start;
    const time = ms < 1000 ? `${Number(ms.toFixed(3))}ms` : `${(ms / 1000).toFixed(3)}s`;
    made.log('%s: %s', label, time, ...data);
  };
  return Object.assign(made, {
    time(label: unknown = 'default') {
      if (!starts.has(String(label))) starts.set(String(label), running().uptime());
    },
    timeLog: (label: unknown = 'default', ...data: unknown[]) =>
      log('timeLog', String(label), data),
    timeEnd(label: unknown = 'default') {
      log('timeEnd', String(label), []);
      starts.delete(String(label));
    },
  });
}

const names = ['log', 'info', 'debug', 'dir', 'dirxml', 'table', 'warn', 'error', 'trace'];
names.push('assert', 'group', 'groupCollapsed', 'groupEnd', 'count', 'countReset', 'clear');
names.push('time', 'timeEnd', 'timeLog');
// As in Node without an inspector, these do nothing.
names.push('timeStamp', 'profile', 'profileEnd');

const common: Record<string, unknown> = { Console };
for (const name of names) {
  common[name] = (...given: unknown[]) => {
    // The invariants of a class run outside any process.
    const own = runtime.current === null ? hostConsole : perProcess('console', createConsole);
    (own as Record<string, Call | undefined>)[name]?.(...given);
  };
}
export const simulatedConsole = overlay(common);
