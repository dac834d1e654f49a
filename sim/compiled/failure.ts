/** Why a call of a core has failed: the program's own words, and the function in which it was. */
import { functionNames, type Outline } from './binary/index.ts';
import { fromText, toLine } from './bytes.ts';
import type { Host } from './host.ts';

/** Functions of standard libraries, through which a program ends. */
const runtime = /^(?:abort$|exit$|_|rust_|<?(?:core|std|alloc|schism)::|runtime[._]|wasi::)/;

const names = new WeakMap<Outline, ReadonlyMap<number, string>>();

export function explainFailure(error: Error, host: Host, outline: Outline): string {
  // Where the stack ends differs from machine to machine, so no function is named.
  if (/call stack|recursion/.test(error.message) && error.name !== 'Error') return 'stack overflow';
  const words = wordsOf(error, host);
  // An assertion of C names its function itself, also where that was inlined.
  const place = words.startsWith('Assertion failed:') ? undefined : functionOf(error, outline);
  return place === undefined ? words : `${words}, in ${place}`;
}

function wordsOf({ message }: Error, { memory, printed }: Host): string {
  if (memory.steps < 0) return 'it does not return within max_steps loops and calls';
  if (!/^unreachable|^exit with/i.test(message)) return message;
  // C says why in its last line; Go before the calls that it lists.
  const lines = printed.trimEnd().split('\n');
  const said = lines.find((line) => /^(?:panic|fatal error): /.test(line)) ?? lines.at(-1);
  return toLine(said ?? '') || message;
}

function functionOf({ stack = '' }: Error, outline: Outline): string | undefined {
  const known = names.get(outline) ?? functionNames(outline);
  names.set(outline, known);
  return Array.from(stack.matchAll(/wasm-function\[(\d+)\]/g), ([, index]) => Number(index))
    .map((index) => readable(known.get(index) ?? ''))
    .find((name) => name !== '' && !runtime.test(name));
}

const escapes: Readonly<Record<string, string>> = { LT: '<', GT: '>', RF: '&', C: ',' };

/** Rust's names, as linkers leave them: `_ZN4raft4step17h…E`, or `raft::step::h…`. */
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
