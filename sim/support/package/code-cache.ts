/**
 * Compiles the bundle with V8's code cache, which is a file beside it. A cache that is missing,
 * damaged, made by another Node or impossible to write only makes the start slower.
 */
const fs = process.getBuiltinModule('node:fs');
const { clearTimeout, setTimeout } = process.getBuiltinModule('node:timers');
const { cachedDataVersionTag } = process.getBuiltinModule('node:v8');
const { Script } = process.getBuiltinModule('node:vm');
const { crc32 } = process.getBuiltinModule('node:zlib');

/** A checksum of the rest, which V8 does not verify, and the writer's processor time in ms. */
const HEADER_BYTES = 8;
/** A longer process writes then: it may be killed, and V8 discards code that is no longer used. */
const WRITE_AFTER_MS = 2000;
/** A cache from a process that did this much work is final. */
const ENOUGH_WORK_MS = 1500;

interface Compiled {
  /** The value of the script. */
  readonly value: unknown;
  /** Call this when the first modules have been evaluated. */
  loaded(): void;
}

/** `file` is an ASCII script. A wrapper around its text would copy that into V8's heap. */
export function compile(file: string, purpose: string): Compiled {
  const bytes = fs.readFileSync(file);
  // V8 compares only the length of the source. The tag stands for V8's version and flags.
  const key = [purpose, process.arch, cachedDataVersionTag(), crc32(bytes)].join('-');
  const path = `${file}.${key}.cache`;
  const found = attempt(() => read(path));
  const script = new Script(bytes.toString('latin1'), { filename: file, cachedData: found?.code });
  const value: unknown = script.runInThisContext();
  const workBefore = script.cachedDataRejected === false ? found?.workMs : undefined;
  const save = (workMs: number) =>
    attempt(() => write(path, workMs, () => script.createCachedData()));

  // A cache has the functions that were called so far, so a process that does more extends it.
  const extend = () => {
    clearTimeout(timer);
    process.off('exit', extend);
    const workMs = process.cpuUsage().user / 1000;
    // The time of a process without a cache is mostly compilation.
    if (workBefore === undefined) save(0);
    else if (workBefore < ENOUGH_WORK_MS && workMs > 1.5 * workBefore) save(workMs);
  };
  const timer = setTimeout(extend, WRITE_AFTER_MS).unref();
  process.on('exit', extend);
  return { value, loaded: () => void (workBefore ?? save(0)) };
}

function read(path: string): { code: Buffer; workMs: number } | undefined {
  const bytes = fs.readFileSync(path);
  if (bytes.readUInt32LE(0) !== crc32(bytes.subarray(4))) return undefined;
  return { code: bytes.subarray(HEADER_BYTES), workMs: bytes.readUInt32LE(4) };
}

/** The rename is atomic, so another process reads a whole cache or none. */
function write(path: string, workMs: number, code: () => Buffer): void {
  const { threadId } = process.getBuiltinModule('node:worker_threads');
  const unfinished = `${path}.${process.pid}-${threadId}.cache`;
  // In a read-only folder this throws before V8 has done any work.
  fs.writeFileSync(unfinished, '');
  try {
    const bytes = Buffer.concat([Buffer.alloc(HEADER_BYTES), code()]);
    bytes.writeUInt32LE(Math.round(workMs), 4);
    bytes.writeUInt32LE(crc32(bytes.subarray(4)), 0);
    fs.writeFileSync(unfinished, bytes);
    fs.renameSync(unfinished, path);
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
}

function attempt<Result>(action: () => Result): Result | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
