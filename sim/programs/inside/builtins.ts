/** What belongs to one program alone: its process, its console, its agents. */
import { EventEmitter } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { format } from 'node:util';
import { running } from '../turn.ts';
import type { Builtins, OwnProcess, Running } from './running.ts';

type Output = 'stdout' | 'stderr';

const asText: ProxyHandler<object> = {
  set: (env, name, value) => Reflect.set(env, name, String(value)),
};

export function createBuiltins(it: Running): Builtins {
  const { birth } = it;
  const events = new EventEmitter();
  const process: OwnProcess = {
    emit: (event, ...given) => events.emit(event, ...given),
    env: new Proxy({ ...birth.env }, asText),
    argv: ['/usr/bin/node', birth.file, ...birth.args],
    execArgv: [],
    exitCode: undefined,
  };
  lazily(process, 'stdout', () => output('stdout'));
  lazily(process, 'stderr', () => output('stderr'));
  lazily(process, 'stdin', () => new Readable({ read() {} }));
  return {
    events,
    process,
    console: createConsole(it),
    agents: new Map(),
    globals: {},
    modules: new Map(),
    files: new Map(),
    main: undefined,
    isLoadingPackage: false,
    refused: null,
    refusedInUse: null,
    patches: new Map(),
    changes: 0,
    releases: [],
  };
}

/** Streams cost something, and few programs write to them by hand. */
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
    write(text: unknown, _encoding, done) {
      // A shared package may have kept this stream, and writes for whoever calls it.
      const all = String(text);
      running().print(kind, all.replace(/\n$/, ''), all.endsWith('\n') ? '\n' : '');
      done();
    },
  });
  return Object.assign(stream, { fd: kind === 'stdout' ? 1 : 2, isTTY: false });
}

function createConsole(it: Running): Builtins['console'] {
  let indent = '';
  const say =
    (kind: Output) =>
    (...given: unknown[]) =>
      it.print(kind, indent + format(...given));
  const log = say('stdout');
  const warn = say('stderr');
  const counts = new Map<string, number>();
  const nothing = () => {};
  return {
    log,
    info: log,
    debug: log,
    dir: (value) => log(value),
    dirxml: log,
    table: log,
    warn,
    error: warn,
    trace: (...given) => warn(`Trace: ${format(...given)}`),
    assert: (holds, ...given) => {
      if (!holds)
        warn(given.length === 0 ? 'Assertion failed' : `Assertion failed: ${format(...given)}`);
    },
    group: (...given) => {
      if (given.length > 0) log(...given);
      indent += '  ';
    },
    groupCollapsed: log,
    groupEnd: () => {
      indent = indent.slice(2);
    },
    count: (label = 'default') => {
      const count = (counts.get(String(label)) ?? 0) + 1;
      counts.set(String(label), count);
      log(`${String(label)}: ${count}`);
    },
    countReset: (label = 'default') => void counts.delete(String(label)),
    time: nothing,
    timeEnd: nothing,
    timeLog: nothing,
    timeStamp: nothing,
    clear: nothing,
  };
}
