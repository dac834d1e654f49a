/** Creates the state that each program has for itself: its `process`, modules and HTTP agents. */
import { EventEmitter } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { running } from '../runtime.ts';
import type { Builtins, OwnProcess, Running } from './running.ts';

type Output = 'stdout' | 'stderr';

const asText: ProxyHandler<object> = {
  set(env, name, value) {
    if (typeof name === 'symbol' || typeof value === 'symbol') {
      throw new TypeError('Cannot convert a Symbol value to a string');
    }
    return name === '' || Reflect.set(env, name, String(value));
  },
};

export function createBuiltins(it: Running): Builtins {
  const { startOptions } = it;
  const events = new EventEmitter();
  const process: OwnProcess = {
    emit: (event, ...given) => events.emit(event, ...given),
    env: new Proxy({ ...startOptions.env }, asText),
    argv: ['/usr/bin/node', startOptions.file, ...startOptions.args],
    execArgv: [],
    exitCode: undefined,
  };
  lazily(process, 'stdout', () => output('stdout'));
  lazily(process, 'stderr', () => output('stderr'));
  lazily(process, 'stdin', () => Object.assign(new Readable({ read() {} }), { fd: 0 }));
  return {
    events,
    process,
    cwd: startOptions.cwd ?? '/app',
    contexts: [],
    captureUncaught: null,
    agents: new Map(),
    globals: {},
    modules: new Map(),
    files: new Map(),
    main: undefined,
    isLoadingPackage: false,
    refused: null,
    refusals: 0,
    refusedInUse: null,
    patches: new Map(),
    changes: 0,
    releases: [],
    received: [],
    requests: 0,
  };
}

/** Creates a property on first use. Streams are expensive, and few programs use them directly. */
function lazily(owner: object, name: string, make: () => unknown): void {
  Object.defineProperty(owner, name, {
    configurable: true,
    enumerable: true,
    get() {
      const value = make();
      Object.defineProperty(owner, name, { value, enumerable: true, configurable: true });
      return value;
    },
  });
}

function output(kind: Output): Writable {
  const stream = new Writable({
    decodeStrings: false,
    write(text: string | Uint8Array, _encoding, done) {
      // A shared package may have kept this stream, so print for the program that is running now.
      const all = typeof text === 'string' ? text : Buffer.from(text).toString();
      running().print(kind, all.replace(/\n$/, ''), all.endsWith('\n') ? '\n' : '');
      done();
    },
  });
  return Object.assign(stream, { fd: kind === 'stdout' ? 1 : 2, isTTY: false });
}
