/**
 * Makes `instanceof` accept objects that Node's modules create in the host's realm, and limits
 * stack traces to the program's own frames.
 */
import { inspect } from 'node:util';
import { differencesIn, statementIn } from '../../machine/differences.ts';
import type { Uncaught } from '../../machine/part.ts';
import { running, runtime } from '../runtime.ts';

type Class = abstract new (...given: never[]) => unknown;
const ordinary = Function.prototype[Symbol.hasInstance];

function recognize(Own: Class, test: (value: unknown) => boolean): void {
  Object.defineProperty(Own, Symbol.hasInstance, {
    configurable: true,
    value(this: unknown, value: unknown): boolean {
      // Subclasses inherit this method, but `test` must not apply to them.
      return ordinary.call(this as () => void, value) || (this === Own && test(value));
    },
  });
}

/** `host` has the host realm's built-in classes, by name. */
export function recognizeHostValues(host: Readonly<Record<string, Class>>): void {
  const own: Readonly<Record<string, Class>> = {
    Array,
    Function,
    Map,
    Object,
    Promise,
    RegExp,
    Set,
  };
  for (const [name, Own] of Object.entries(own)) {
    const Real = host[name];
    if (Real !== undefined) recognize(Own, (value) => ordinary.call(Real as never, value));
  }
}

/**
 * Notes that a skipped stack was needed. `Incarnation` then repeats the tick with stacks enabled.
 */
function noteStackUse(): void {
  if (runtime.current?.stacks === 'skipped') runtime.current.stacks = 'missed';
}

/** Null for frames of Node and of the simulator, which differ from machine to machine. */
function placeOf(frame: NodeJS.CallSite): string | null {
  const file = frame.getFileName();
  if (file === null || file === undefined) return null;
  return runtime.sourcePlace(file, frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1);
}

function nameOf(frame: NodeJS.CallSite): string | null {
  const name = frame.getFunctionName();
  // The bundler names the wrapper function of a CommonJS file after the file's path.
  return name === null || /[\\/]/.test(name) ? null : name;
}

function frameText(frame: NodeJS.CallSite): string | null {
  const place = placeOf(frame);
  if (place === null) return null;
  const name = nameOf(frame);
  return name === null ? place : `${name} (${place})`;
}

/** For each error of an assertion, the innermost frame in the program's files. */
const assertionFrames = new WeakMap<object, NodeJS.CallSite | undefined>();

/** The source text of the assertion that has thrown this error, if one has. */
function assertionOf(error: unknown): string | null {
  const frame = assertionFrames.get(error as object);
  if (frame === undefined) return null;
  const file = frame.getFileName() ?? '';
  const source = runtime.sourceFrom(file, frame.getLineNumber() ?? 1, frame.getColumnNumber() ?? 1);
  return source && statementIn(source.split('\n'));
}

/** Whether `emit` has thrown it. Node marks such an error, to print where it was emitted. */
function isFromEmitter(error: object, stack: string): boolean {
  const marks = Object.getOwnPropertySymbols(error).map(({ description }) => description);
  return marks.includes('kEnhanceStackBeforeInspector') || stack.includes('Unhandled error. (');
}

/** Collects what the key of a crash needs, while the error is at hand. */
export function describeUncaught(
  error: unknown,
  otherwise: Uncaught['origin'],
): Omit<Uncaught, 'isSurvived'> {
  const stack = stackOf(error);
  const thrown = Object(error) as { readonly generatedMessage?: boolean };
  const statement = assertionOf(error);
  const differences = statement === null ? [] : differencesIn(error, statement);
  return {
    stack,
    origin: isFromEmitter(thrown, stack) ? 'event' : otherwise,
    assertion: statement !== null && thrown.generatedMessage ? statement : null,
    differences: differences.map(({ kind }) => kind).toSorted((a, b) => (a < b ? -1 : 1)),
  };
}

function prepareStackTrace(error: unknown, frames: readonly NodeJS.CallSite[]): string {
  let head: string;
  try {
    head = String(error);
  } catch {
    head = 'Error';
  }
  noteStackUse();
  if (head.startsWith('AssertionError'))
    assertionFrames.set(error as object, frames.find(frameText));
  const own = frames.map(frameText).filter((text) => text !== null);
  return [head, ...own.slice(0, 10).map((text) => `    at ${text}`)].join('\n');
}

type Prepare = typeof prepareStackTrace;
const filtering = new WeakSet<Prepare>([prepareStackTrace]);

/** `Error.prepareStackTrace`: a program may format stacks itself, but sees only its own frames. */
export const getStackWriter = (): unknown => running().own.prepareStackTrace ?? prepareStackTrace;

export function setStackWriter(given: Prepare | null | undefined): void {
  noteStackUse();
  const prepare = given ?? prepareStackTrace;
  const filtered: Prepare = (error, frames) =>
    prepare(
      error,
      frames.filter((frame) => frame.getFileName()?.startsWith('/app/')),
    );
  filtering.add(filtered);
  const chosen = filtering.has(prepare) ? prepare : filtered;
  running().own.prepareStackTrace = chosen === prepareStackTrace ? undefined : chosen;
}

/** The name and the id of V8's script depend on what the host has compiled before. */
function callSiteOf(frame: NodeJS.CallSite): object[] {
  const [, file, line, column] = /^(.*):(\d+):(\d+)$/.exec(placeOf(frame) ?? '') ?? [];
  if (file === undefined) return [];
  const site = {
    functionName: nameOf(frame) ?? '',
    scriptId: '0',
    scriptName: `/app/${file}`,
    lineNumber: Number(line),
    columnNumber: Number(column),
    column: Number(column),
  };
  return [site];
}

/** `util.getCallSites`, which pino calls. It also lists only the program's own frames. */
export function getCallSites(first?: number | object): object[] {
  const { own } = running();
  const before = own.prepareStackTrace;
  const holder = { stack: [] as NodeJS.CallSite[] };
  setStackWriter((_error, frames) => frames as never);
  try {
    Error.captureStackTrace(holder);
    return holder.stack.flatMap(callSiteOf).slice(0, typeof first === 'number' ? first : 10);
  } finally {
    own.prepareStackTrace = before;
  }
}

/** Describes any thrown value for a report. */
export function stackOf(error: unknown): string {
  if (typeof error !== 'object' || error === null) return String(error);
  return 'stack' in error ? String(error.stack) : inspect(error, { breakLength: Infinity });
}

/** Node wraps the reason of an unhandled rejection unless it looks like an error. */
export function asUncaught(reason: unknown): unknown {
  if (typeof reason === 'object' && reason !== null && 'stack' in reason) return reason;
  const message =
    'This error originated either by throwing inside of an async function without a catch ' +
    'block, or by rejecting a promise which was not handled with .catch(). ' +
    `The promise rejected with the reason "${stackOf(reason)}".`;
  const details = { code: 'ERR_UNHANDLED_REJECTION', name: 'UnhandledPromiseRejection' };
  return Object.assign(new Error(message), details);
}
