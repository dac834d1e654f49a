/**
 * Modules that leave the simulation: loading them does no harm, for many packages never use them.
 */
import { MessageChannel, MessagePort } from '../web/message-channel.ts';
import { refusal } from '../refusal.ts';
import { refusals } from './refusals.ts';

/** What these say of themselves when nothing was started. */
const calm: Readonly<Record<string, unknown>> = {
  isPrimary: true,
  isMaster: true,
  isMainThread: true,
  isWorker: false,
  threadId: 0,
  parentPort: null,
  workerData: null,
  worker: undefined,
  workers: {},
  constants: {},
  // Loggers listen for workers, of which none ever comes.
  on() {},
  once() {},
  off() {},
  removeListener() {},
  MessageChannel,
  MessagePort,
  url: () => undefined,
  markAsUncloneable: () => {},
  markAsUntransferable: () => {},
};

/** What `import * as` has to find; any other name is refused as well. */
const members = ['spawn', 'spawnSync', 'exec', 'execSync', 'execFile', 'execFileSync', 'fork'];
members.push('Worker', 'Session', 'open', 'start', 'WASI', 'DatabaseSync', 'create');

/** The module whose members refuse when they are called; undefined: this one is not refused. */
export function refusedModule(name: string): object | undefined {
  if (!Object.hasOwn(refusals, name)) return undefined;
  // No arrow: packages extend these as classes when they are loaded.
  const refuse = (member: string) =>
    function () {
      throw refusal(`${name}.${member} cannot run in a simulation: ${refusals[name]}`);
    };
  const known = { ...Object.fromEntries(members.map((one) => [one, refuse(one)])), ...calm };
  return new Proxy(known, {
    get(target, key): unknown {
      if (typeof key === 'symbol' || key in target) return Reflect.get(target, key);
      return ['__esModule', 'default', 'then'].includes(key) ? undefined : refuse(key);
    },
  });
}
