/** Applies the patches of an event, and detects invalid ones. */
import type { Patch, TracedNode, TraceEvent } from './format.ts';
import { own } from './own.ts';

type Fields = Record<string | number, unknown>;

/**
 * Patches the nodes in place. With `copies`, each changed object is first copied and added to that
 * set. Returns false if a patch does not apply, which means that the trace is damaged.
 */
export function applyChanges(
  nodes: TracedNode[],
  { changes = [] }: TraceEvent,
  copies?: Set<object>,
): boolean {
  return changes.every(
    ({ node, patches }) =>
      node < nodes.length && patches.every((patch) => apply(nodes, node, patch, copies)),
  );
}

function apply(nodes: object, node: number, { op, path, value }: Patch, copies?: Set<object>) {
  let at = nodes as Fields;
  let step: string | number = node;
  for (const next of path) {
    let child = Object.hasOwn(at, step) ? at[step] : undefined;
    if (typeof child !== 'object' || child === null || next === '__proto__') return false;
    if (copies?.has(child) === false) {
      child = at[step] = Array.isArray(child) ? child.slice() : { ...child };
      copies.add(child as object);
    }
    at = child as Fields;
    step = next;
  }
  // Later patches must not change the value in the trace.
  return write(at, step, op, copies !== undefined || value === undefined ? value : own(value));
}

function write(at: Fields, step: string | number, op: Patch['op'], value: unknown): boolean {
  if (op !== 'add' && !Object.hasOwn(at, step)) return false;
  if (op !== 'remove' && value === undefined) return false;
  if (!Array.isArray(at)) {
    if (op === 'remove') Reflect.deleteProperty(at, step);
    else at[step] = value;
    return true;
  }
  if (step === 'length') return op === 'replace' && shorten(at, value);
  if (typeof step !== 'number' || step > at.length) return false;
  if (op === 'replace') at[step] = value;
  else if (op === 'remove') at.splice(step, 1);
  else at.splice(step, 0, value);
  return true;
}

function shorten(list: unknown[], length: unknown): boolean {
  if (typeof length !== 'number' || !(length >= 0 && length <= list.length)) return false;
  list.length = Math.floor(length);
  return true;
}
