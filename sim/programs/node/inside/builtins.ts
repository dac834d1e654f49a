/** Creates the state that each program has for itself: its `process`, modules and HTTP agents. */
import { EventEmitter } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { cloneableProxy, running } from '../runtime.ts';
import { advise } from './refusal.ts';
import type { Builtins, OwnProcess, Running } from './running.ts';
import { coded, expectInteger } from './wrong-argument.ts';

type Output = 'stdout' | 'stderr';

function setVariable(env: object, name: string | symbol, value: unknown): boolean {
  if (typeof name === 'symbol' || typeof value === 'symbol') {
    throw new TypeError('Cannot convert a Symbol value to a string');
  }
  const text = String(value);
  if (name === 'TZ' && !/^(?:Etc\/)?(?:UTC|GMT)$/i.test(text)) {
    advise('process.env.TZ is not simulated: the time zone is always UTC');
  }
  return name === '' || Reflect.set(env, name, text);
}

const asText: ProxyHandler<object> = {
  set: setVariable,
  defineProperty(env, name, how) {
    if (how.configurable && how.writable && how.enumerable)
      return setVariable(env, name, how.value);
    const reason =
      (how.get ?? how.set)
        ? 'does not accept an accessor(getter/setter) descriptor'
        : 'only accepts a configurable, writable, and enumerable data descriptor';
    throw coded('ERR_INVALID_OBJECT_DEFINE_PROPERTY', `'process.env' ${reason}`, TypeError);
  },
};

function checkExitCode(code: unknown): void {
  if (code === undefined || code === null) return;
  const isNumeric = typeof code === 'string' && code !== '' && !Number.isNaN(Number(code));
  expectInteger('code', isNumeric ? Number(code) : code, -Infinity, Infinity);
}

/** The standard streams never keep a process alive. */
function itself(this: object): object {
  return this;
}
const asPipe = { ref: itself, unref: itself };

export function createBuiltins(it: Running): Builtins {
  const { startOptions } = it;
  const events = new EventEmitter();
  let exitCode: unknown;
  const process: OwnProcess = {
    emit: (event, ...given) => events.emit(event, ...given),
    env: cloneableProxy({ ...startOptions.env }, asText),
    argv: ['/usr/bin/node', startOptions.file, ...startOptions.args],
    execArgv: [],
    get exitCode() {
      return exitCode;
    },
    set exitCode(code) {
      checkExitCode(code);
      exitCode = code;
    },
  };
  lazily(process, 'stdout', () => output('stdout'));
  lazily(process, 'stderr', () => output('stderr'));
  lazily(process, 'stdin', () => Object.assign(new Readable({ read() {} }), asPipe, { fd: 0 }));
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
    cache: Object.create(null) as Builtins['cache'],
    sharedEntries: new Map(),
    mayStub: false,
    sharedPackages: new Set(),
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
  return Object.assign(stream, asPipe, { fd: kind === 'stdout' ? 1 : 2, isTTY: false });
}
