/**
 * Makes PGlite deterministic: each request carries its own time and seed, and requests can be
 * undone. Starting PGlite takes seconds and undoing takes milliseconds, so each process has one
 * instance.
 */
import { PGlite, type Extension } from '@electric-sql/pglite';
import { createHash } from 'node:crypto';
import { Snapshot, type Emscripten, type Mark } from './snapshot.ts';

interface Request {
  /** Milliseconds since 1970. */
  readonly at: number;
  readonly seed: number;
  readonly bytes: Uint8Array;
}

export interface Backend {
  /** `hasWritten`: the request wrote to the WAL or to tables, as a commit does. */
  answer(request: Request): { readonly bytes: Buffer; readonly hasWritten: boolean };
  /** Saves the current state. The mark is valid until a reset to an earlier one. */
  mark(): Mark;
  /** Restores a mark, or the empty database if none is given. */
  reset(mark?: Mark): void;
}

/** Small buffers, because each reset copies all allocated memory. */
const SMALL = ['shared_buffers=2MB', 'wal_buffers=64kB', 'max_connections=2'];
/** A library that was loaded later would not survive a reset. */
const LIBRARIES = "LOAD 'plpgsql'; LOAD 'dict_snowball'";

export async function openBackend(): Promise<Backend> {
  let randomBytes = bytesOf(0);
  let isSealed = false;
  let breakAddress = () => 0;
  const setup: Extension['setup'] = (_database, options: Loading) => {
    const instantiateWasm: Loading['instantiateWasm'] = (imports, done) => {
      const { env } = imports;
      const { _dlopen_js: load } = env;
      env._dlopen_js = (handle) => (isSealed ? 0 : load(handle));
      // Statements take no time, so that none runs out of it.
      env._setitimer_js = () => 0;
      return options.instantiateWasm(imports, (instance, compiled) => {
        breakAddress = instance.exports.emscripten_get_sbrk_ptr;
        done(instance, compiled);
      });
    };
    return Promise.resolve({ emscriptenOpts: { ...options, instantiateWasm } });
  };
  const database = await PGlite.create({
    startParams: [...PGlite.defaultStartParams, ...SMALL.flatMap((one) => ['-c', one])],
    extensions: { sealed: { name: 'sealed', setup } },
  });
  await database.exec(LIBRARIES);
  isSealed = true;
  const module = database.Module as unknown as Emscripten;
  module.FS.unlink('/dev/urandom');
  module.FS.createDevice('/dev', 'urandom', () => randomBytes.next().value);
  const usedBytes = () => new DataView(module.HEAPU8.buffer).getUint32(breakAddress(), true);
  const snapshot = new Snapshot(module, usedBytes);
  const empty = snapshot.mark();
  return {
    mark: () => snapshot.mark(),
    reset: (mark = empty) => snapshot.restore(mark),
    answer({ at, seed, bytes }) {
      const parts: Uint8Array[] = [];
      const { writes } = snapshot;
      randomBytes = bytesOf(seed);
      const onRawData = (part: Uint8Array) => void parts.push(part.slice());
      // Without `syncToFs`, the call does all its work before it returns its promise.
      atTime(at, () => void database.execProtocolRawStream(bytes, { syncToFs: false, onRawData }));
      return { bytes: Buffer.concat(parts), hasWritten: snapshot.writes > writes };
    },
  };
}

/** Emscripten's hook for custom instantiation of its WebAssembly module. */
interface Loading {
  readonly instantiateWasm: (
    imports: { env: { _dlopen_js: (handle: number) => number; _setitimer_js: () => number } },
    done: (instance: { exports: { emscripten_get_sbrk_ptr: () => number } }, of: unknown) => void,
  ) => unknown;
}

function* bytesOf(seed: number): Generator<number, never> {
  for (let block = 0; ; block++) yield* createHash('sha256').update(`${seed} ${block}`).digest();
}

/** Runs `work` with fake clocks. Each reading advances them slightly, so that `pg_sleep` ends. */
function atTime(at: number, work: () => void): void {
  const clocks: { now: () => number }[] = [Date, performance];
  const own = clocks.map(({ now }) => now);
  let readings = 0;
  for (const clock of clocks) clock.now = () => at + readings++ / 128;
  try {
    work();
  } finally {
    clocks.forEach((clock, i) => Object.assign(clock, { now: own[i] }));
  }
}
