/**
 * Starts the command line from one bundle and V8's code cache, because loading hundreds of modules
 * takes longer than a small run. Only commands that load no user code start this way. User code may
 * import this package, which would load a second copy of the engine.
 */
import type * as Start from './start.ts';

// An import of node:fs would also load its streams and promises.
const fs = process.getBuiltinModule('node:fs');
const { createRequire } = process.getBuiltinModule('node:module');
const { Script } = process.getBuiltinModule('node:vm');

/** A larger scenario takes the normal start, so that it is not read twice. */
const MOST_BYTES = 100_000;
const SCENARIO = /\.ya?ml$/i;
/** The magic bytes and the type of the first frame. The frame's length and checksum follow. */
const TRACE_START = '\x89SCH\r\n\x1a\n\x01';
const HEADER_AT = TRACE_START.length + 8;
/** Matches MessagePack: the key "text", a string header of any size, and everything after it. */
const TEXT_FIELD = /\xa4text(?:[\xa0-\xbf]|\xd9.|\xda..|\xdb.{4})(.*)/s;

/**
 * The commands in the bundle (scripts/bundle-cli.mjs). They load only code that a file argument
 * names.
 */
const quickCommands = ['run', 'validate', 'search', 'replay', 'explain', 'shrink', 'trace'];

/** Returns the bundle's exports, or null if this command line needs the normal start. */
export function quickStart(bundle: string): typeof Start | null {
  const kind = quickKind(process.argv.slice(2));
  if (kind === null || !fs.existsSync(bundle)) return null;
  // V8 validates a cache only by the source's length, so the name includes the bundle's mtime.
  const cache = `${bundle}.${kind}-${process.version}-${fs.statSync(bundle).mtimeMs}.cache`;
  const cachedData = attempt(() => fs.readFileSync(cache));
  const source = `(function (module, require, __filename) {${fs.readFileSync(bundle, 'ascii')}\n})`;
  const script = new Script(source, { filename: bundle, cachedData });
  if (script.cachedDataRejected !== false) {
    // Write the cache at exit, when V8 has also compiled the functions that were called.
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

/** Returns the command that the arguments select, or null if it might load user code. */
export function quickKind(args: readonly string[]): string | null {
  const [first = '', ...rest] = args;
  const isHelp = /^(?:--help|-h|--version|-V)$/;
  if (rest.length === 0 && isHelp.test(first)) return 'help';
  if (rest.length === 1 && rest[0] === '--help') return 'help';
  const command = SCENARIO.test(first) ? 'run' : first;
  if (!quickCommands.includes(command)) return null;
  return args.every((argument) => attempt(() => namesNoCode(argument)) === true) ? command : null;
}

/** Returns false when in doubt, because the normal start handles every case. */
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

/**
 * Returns a trace's header (docs/trace-format.md) from the scenario text on, or null if the file is
 * not a trace.
 */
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

/** Writes and renames, so that a concurrent process never reads a partial cache. */
function keep(path: string, bytes: Uint8Array): void {
  const unfinished = `${path}.${process.pid}`;
  try {
    fs.writeFileSync(unfinished, bytes);
    fs.renameSync(unfinished, path);
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
}

/** Ignores errors: a missing or unreadable file only makes the start slower. */
function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
