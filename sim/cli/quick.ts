/**
 * The quick start: the command line from one bundle, with what V8 compiled of it last time. Loading
 * hundreds of modules costs more than a small run. Only for commands that load no code of the
 * user's: that may import this package, and would bring a second engine into the process.
 */
import type * as Start from './start.ts';

// An import of node:fs would also load its streams and promises.
const fs = process.getBuiltinModule('node:fs');
const { createRequire } = process.getBuiltinModule('node:module');
const { Script } = process.getBuiltinModule('node:vm');

/** A larger scenario is not read twice. */
const MOST_BYTES = 100_000;
const SCENARIO = /\.ya?ml$/i;
/** The magic and the type of the first frame; its length and its checksum follow. */
const TRACE_START = '\x89SCH\r\n\x1a\n\x01';
const HEADER_AT = TRACE_START.length + 8;
/** In MessagePack: the key, the head of a string of any length, and all behind that. */
const TEXT_FIELD = /\xa4text(?:[\xa0-\xbf]|\xd9.|\xda..|\xdb.{4})(.*)/s;

/** Those in the bundle (scripts/bundle-cli.mjs). They load only what a file argument names. */
const quickCommands = ['run', 'validate', 'search', 'replay', 'explain', 'shrink', 'trace'];

/** What the bundle exports, if it may serve the arguments of this process. */
export function quickStart(bundle: string): typeof Start | null {
  const kind = quickKind(process.argv.slice(2));
  if (kind === null || !fs.existsSync(bundle)) return null;
  // V8 knows its cache by the length of the source alone.
  const cache = `${bundle}.${kind}-${process.version}-${fs.statSync(bundle).mtimeMs}.cache`;
  const cachedData = attempt(() => fs.readFileSync(cache));
  const source = `(function (module, require, __filename) {${fs.readFileSync(bundle, 'ascii')}\n})`;
  const script = new Script(source, { filename: bundle, cachedData });
  if (script.cachedDataRejected !== false) {
    // At the end, when V8 has also compiled the functions that were called.
    process.once('exit', (code) => {
      if (code === 0) attempt(() => keep(cache, script.createCachedData()));
    });
  }
  const module = { exports: {} };
  (script.runInThisContext() as (...given: unknown[]) => void)(
    module,
    createRequire(bundle),
    bundle,
  );
  return module.exports as typeof Start;
}

/** Which work the arguments ask for, if it is sure to load no code of the user's. */
export function quickKind(args: readonly string[]): string | null {
  const [first = '', ...rest] = args;
  const isHelp = /^(?:--help|-h|--version|-V)$/;
  if (rest.length === 0 && isHelp.test(first)) return 'help';
  if (rest.length === 1 && rest[0] === '--help') return 'help';
  const command = SCENARIO.test(first) ? 'run' : first;
  if (!quickCommands.includes(command)) return null;
  return args.every((argument) => attempt(() => namesNoCode(argument)) === true) ? command : null;
}

/** Errs towards no: the ordinary start does everything. */
function namesNoCode(argument: string): boolean {
  const stats = fs.statSync(argument, { throwIfNoEntry: false });
  if (stats === undefined || stats.isDirectory()) return argument !== '-';
  if (!stats.isFile()) return false;
  const isScenario = SCENARIO.test(argument) && stats.size <= MOST_BYTES;
  const text = isScenario ? fs.readFileSync(argument, 'latin1') : scenarioInTrace(argument);
  if (text === null) return false;
  const said = text.replaceAll(/^#.*/gm, '');
  return ['./', '\\', '\0', 'program', 'maelstrom'].every((sign) => !said.includes(sign));
}

/** The header of a trace (docs/trace-format.md) from its scenario's text on; null: no trace. */
function scenarioInTrace(path: string): string | null {
  const start = Buffer.alloc(MOST_BYTES);
  const file = fs.openSync(path, 'r');
  try {
    fs.readSync(file, start);
  } finally {
    fs.closeSync(file);
  }
  const end = HEADER_AT + start.readUInt32LE(TRACE_START.length);
  const bytes = start.toString('latin1', 0, end);
  if (!bytes.startsWith(TRACE_START) || end > MOST_BYTES) return null;
  return TEXT_FIELD.exec(bytes.slice(HEADER_AT))?.[1] ?? null;
}

/** Under another name first: a process that starts meanwhile finds all of it or nothing. */
function keep(path: string, bytes: Uint8Array): void {
  const unfinished = `${path}.${process.pid}`;
  try {
    fs.writeFileSync(unfinished, bytes);
    fs.renameSync(unfinished, path);
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
}

/** A file that is missing or closed to us costs time and nothing else. */
function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
