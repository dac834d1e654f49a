/** The header of gzip names the system that wrote it. During a tick, that is Unix. */
import zlib from 'node:zlib';
import { wrap } from '../patches/swap.ts';

/** See RFC 1952, section 2.3. */
const SYSTEM_OFFSET = 9;
const UNIX = 3;

/** The arguments of a native handle's `writeSync`. */
type Write = [flush: number, input: Buffer, at: number, length: number, output: Buffer, at: number];

/** A native handle refers to its stream under a symbol. */
function isGzip(handle: object, Gzip: Function): boolean {
  const keys = Object.getOwnPropertySymbols(handle);
  return keys.some((key) => Reflect.get(handle, key) instanceof Gzip);
}

export function patchGzipHeader(): void {
  const sample = zlib.createGzip();
  const native = Object.getPrototypeOf(Reflect.get(sample, '_handle')) as object;
  const Gzip = sample.constructor;
  // zlib writes the whole header in its first step.
  const started = new WeakSet<object>();
  wrap(
    native,
    'writeSync',
    (real) =>
      function (...given) {
        const handle = this as object;
        real.apply(handle, given);
        if (started.has(handle)) return;
        started.add(handle);
        const [, , , , output, at] = given as Write;
        if (isGzip(handle, Gzip)) output[at + SYSTEM_OFFSET] = UNIX;
      },
  );
  wrap(
    native,
    'reset',
    (real) =>
      function (...given) {
        started.delete(this as object);
        return real.apply(this, given);
      },
  );
}
