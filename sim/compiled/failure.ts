/** Explains a failed call: the module's own message, and the function in which it failed. */
import { functionNames, type Outline } from './binary/index.ts';
import { fromText, toLine } from './bytes.ts';
import type { Host } from './host.ts';

/** Standard-library functions that appear on the stack when a program aborts. */
const runtime = /^(?:abort$|exit$|_|rust_|<?(?:core|std|alloc|schism)::|runtime[._]|wasi::)/;

const names = new WeakMap<Outline, ReadonlyMap<number, string>>();

export function explainFailure(error: Error, host: Host, outline: Outline): string {
  // The stack limit differs between machines, so naming a function would not be deterministic.
  if (/call stack|recursion/.test(error.message) && error.name !== 'Error') return 'stack overflow';
  const message = messageFor(error, host);
  // A C assertion already names its function, even if that was inlined.
  const place = message.startsWith('Assertion failed:') ? undefined : functionOf(error, outline);
  return place === undefined ? message : `${message}, in ${place}`;
}

function messageFor({ message }: Error, { memory, printed }: Host): string {
  if (memory.steps < 0) return 'it does not return within max_steps loops and calls';
  if (!/^unreachable|^exit with/i.test(message)) return message;
  // C prints the reason in its last line. Go prints it before the stack trace.
  const lines = printed.trimEnd().split('\n');
  const reason = lines.find((line) => /^(?:panic|fatal error): /.test(line)) ?? lines.at(-1);
  return toLine(reason ?? '') || message;
}

function functionOf({ stack = '' }: Error, outline: Outline): string | undefined {
  const known = names.get(outline) ?? functionNames(outline);
  names.set(outline, known);
  return Array.from(stack.matchAll(/wasm-function\[(\d+)\]/g), ([, index]) => Number(index))
    .map((index) => readable(known.get(index) ?? ''))
    .find((name) => name !== '' && !runtime.test(name));
}

const escapes: Readonly<Record<string, string>> = { LT: '<', GT: '>', RF: '&', C: ',' };

/** Demangles Rust names: `_ZN4raft4step17h…E`, or `raft::step::h…`. */
function readable(name: string): string {
  const path: string[] = [];
  for (let at = 3; name.startsWith('_ZN') && /\d/.test(name.charAt(at));) {
    const size = Number.parseInt(name.slice(at), 10);
    at += String(size).length + size;
    path.push(name.slice(at - size, at));
  }
  return toLine(fromText(path.join('::') || name))
    .replace(/::h[\da-f]{16}.*$/, '')
    .replaceAll(/\$u([\da-f]{2})\$/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
    .replaceAll(/_?\$([A-Z]+)\$/g, (all, code: string) => escapes[code] ?? all)
    .replaceAll('..', '::');
}
