/**
 * Runs first in each process and thread of a real `node`. It prints what `observe` and `operation`
 * get, and how the program ends, as the reports that any executable may print.
 */
import { readFileSync, writeSync } from 'node:fs';
import Module from 'node:module';
import { inspect } from 'node:util';
import { isMainThread, threadId } from 'node:worker_threads';
import { DOOR, type Door } from '../door.ts';
import { observed, plain } from '../plain.ts';
import { compiled, imported } from './ask-host.ts';
import { EXIT, FIRST_PROCESS, OBSERVED, OWN_MODULE, SWALLOWED, WORKER_ERROR } from './names.ts';
import type { Exit } from './names.ts';

function report(fields: object): void {
  const line = Buffer.from(`schism: ${JSON.stringify(fields)}\n`);
  try {
    for (let at = 0; at < line.length;) at += writeSync(2, line, at);
  } catch {
    // The parent of this process has closed its standard error, or does not read it.
  }
}

let operations = 0;
const nameOf = (id: number) => `${process.pid}.${threadId}.${id}`;

const door: Door = {
  observe: (view) => report({ [OBSERVED]: observed(view) }),
  nowMs: () => Number(readFileSync('/proc/schism_now_ms', 'utf8')),
  begin(input) {
    report({ operation: nameOf(++operations), input: plain(input, 'the operation') });
    return operations;
  },
  end(id, outcome, output, isMissing) {
    try {
      const answer = isMissing === true ? { isMissing } : { output: plain(output, 'the answer') };
      report({ operation: nameOf(id), outcome, ...answer });
    } catch (error) {
      // Do not throw: the program would mistake it for a failed operation. The checker reports it.
      report({ operation: nameOf(id), outcome, noData: (error as Error).message });
    }
  },
};
if (!(DOOR in globalThis)) Object.defineProperty(globalThis, DOOR, { value: door });

/** Node looks both up on `process` at each use, so that they can be wrapped. */
interface Exits {
  reallyExit: (code: number) => never;
  /** Calls the program's handlers, and then its `exit` listeners. False: the process must end. */
  _fatalException: (error: unknown, isRejection: boolean) => boolean;
}

const exits = process as unknown as Exits;

function stackOf(error: unknown): string {
  const { stack } = Object(error) as { stack?: unknown };
  return typeof stack === 'string' ? stack : typeof error === 'string' ? error : inspect(error);
}

/** A listener of our own would keep the process alive. */
function reportSwallowed(): void {
  const events: NodeJS.EventEmitter = process;
  const emit = events.emit.bind(process);
  events.emit = (event: string | symbol, ...given: unknown[]): boolean => {
    const isError = event === 'uncaughtException' || event === 'unhandledRejection';
    if (isError && events.listenerCount(event) > 0) report({ [SWALLOWED]: stackOf(given[0]) });
    return emit(event, ...given);
  };
}

/** `onCrash` gets an uncaught error for which the program has no handler. */
function watchCrashes(onCrash: (stack: string, code: unknown) => void): void {
  const { _fatalException: handle } = exits;
  exits._fatalException = (error, isRejection) => {
    if (handle.call(process, error, isRejection)) return true;
    onCrash(stackOf(error), (Object(error) as { code?: unknown }).code);
    return false;
  };
}

/** The exit code alone does not tell a crash from a deliberate exit. */
function reportExits(): void {
  const { reallyExit } = exits;
  const tell = (exit: Exit) => report({ [EXIT]: exit });
  process.on('exit', () => tell({ isDone: true }));
  exits.reallyExit = (code) => {
    tell({});
    return reallyExit.call(process, code);
  };
  watchCrashes((error, code) => {
    tell({ error, ...(typeof code === 'string' && { errorCode: code }) });
    // Node would also print the error, and the report would show it twice.
    reallyExit.call(process, Number(process.exitCode ?? 1));
  });
}

if (isMainThread && FIRST_PROCESS in process.env) {
  delete process.env[FIRST_PROCESS];
  reportExits();
  reportSwallowed();
} else if (isMainThread && process.send && isClusterWorker()) {
  watchCrashes((error) => report({ [WORKER_ERROR]: error }));
}

interface Loader {
  _extensions: object;
  _resolveFilename: (name: string, parent?: { filename?: string }, ...rest: unknown[]) => string;
}

const loader = Module as unknown as Loader;
const resolveInNode = loader._resolveFilename;

loader._resolveFilename = function resolve(name, parent, ...rest) {
  const onHost = () => imported(name, parent?.filename ?? '');
  try {
    return (OWN_MODULE.test(name) && onHost()) || resolveInNode.call(this, name, parent, ...rest);
  } catch (error) {
    const path = onHost();
    if (path === null) throw error;
    return path;
  }
};

function loadTypeScript(module: { _compile(code: string, file: string): void }, file: string) {
  module._compile(compiled(file, 'cjs') ?? readFileSync(file, 'utf8'), file);
}

// Not enumerable, so that Node does not try these endings for the imports of packages.
for (const ending of ['.ts', '.cts', '.mts', '.tsx', '.jsx']) {
  const property = { value: loadTypeScript, enumerable: false, writable: true, configurable: true };
  Object.defineProperty(loader._extensions, ending, property);
}

/** `cluster` is loaded only here, because most programs never need it. */
function isClusterWorker(): boolean {
  return (process.getBuiltinModule('cluster') as { isWorker?: boolean }).isWorker === true;
}
