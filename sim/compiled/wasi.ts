/** The part of WASI 0.1 that C, Rust and Go runtimes need: clocks, random numbers and printing. */
import type { Bytes } from './bytes.ts';
import { deepError, type Host, type Imports } from './host.ts';

export const WASI = 'wasi_snapshot_preview1';

const OK = 0;
const BAD_FILE = 8;
const REALTIME = 0;
/** Both clocks begin at 2020-01-01, so that a program can subtract from them. */
const BEGINNING_NS = 1_577_836_800_000_000_000n;
const MOST_PRINTED = 65_536;

export function wasiImports(host: Host): Imports {
  const put = (at: number, ...fields: Bytes[]) => {
    host.give(fields.join(''), at);
    return OK;
  };
  const none = (count: number, size: number) => put(count, encode(0, 4)) + put(size, encode(0, 4));
  return {
    args_get: ['i32 i32 -> i32', () => OK],
    args_sizes_get: ['i32 i32 -> i32', none],
    environ_get: ['i32 i32 -> i32', () => OK],
    environ_sizes_get: ['i32 i32 -> i32', none],
    sched_yield: ['-> i32', () => OK],
    fd_prestat_get: ['i32 i32 -> i32', () => BAD_FILE],
    fd_fdstat_set_flags: ['i32 i32 -> i32', () => OK],
    // A terminal, so that C prints line by line.
    fd_fdstat_get: ['i32 i32 -> i32', (file, at) => (file > 2 ? BAD_FILE : put(at, encode(2, 24)))],
    fd_write: [
      'i32 i32 i32 i32 -> i32',
      (file, parts, count, at) =>
        file === 1 || file === 2 ? put(at, encode(print(host, parts, count), 4)) : BAD_FILE,
    ],
    clock_time_get: [
      'i32 i64 i32 -> i32',
      (clock, _precision, at) => {
        const ms = clock === REALTIME ? host.wallMs() : host.monotonicMs();
        return put(at, encode(BEGINNING_NS + BigInt(Math.round(ms * 1000)) * 1000n, 8));
      },
    ],
    random_get: [
      'i32 i32 -> i32',
      (at, size) =>
        put(
          at,
          host.read(at, size).replaceAll(/./gs, () => String.fromCharCode(host.random() & 255)),
        ),
    ],
    // Time does not pass in a handler. A sleep returns at once, and `slept` reports its length.
    poll_oneoff: [
      'i32 i32 i32 i32 -> i32',
      (subscription, event, count, at) => {
        const request = host.read(subscription, 48);
        if (count !== 1 || request[8] !== '\0') throw deepError('it waits for a file or a socket');
        host.sleptMs += decode(request.slice(24, 32)) / 1e6;
        return put(event, request.slice(0, 8).padEnd(32, '\0')) + put(at, encode(1, 4));
      },
    ],
    proc_exit: [
      'i32 ->',
      (code) => {
        throw deepError(`exit with code ${code}`);
      },
    ],
  };
}

function print(host: Host, parts: number, count: number): number {
  let size = 0;
  for (let i = 0; i < count && host.memory.steps >= 0; i++) {
    const part = host.read(parts + 8 * i, 8);
    const text = host.read(decode(part.slice(0, 4)), decode(part.slice(4)));
    host.printed += text;
    if (host.printed.length > 2 * MOST_PRINTED) host.printed = host.printed.slice(-MOST_PRINTED);
    size += text.length;
  }
  return size;
}

/** Little-endian. */
function encode(value: number | bigint, size: number): Bytes {
  let bytes = '';
  for (let rest = BigInt(value); bytes.length < size; rest >>= 8n) {
    bytes += String.fromCharCode(Number(rest & 255n));
  }
  return bytes;
}

function decode(bytes: Bytes): number {
  return Array.from(bytes).reduceRight((sum, byte) => sum * 256 + byte.charCodeAt(0), 0);
}
