/** Checks what the user's function and its `submit` return. */
import { inspect } from 'node:util';
import type { HostedNode } from './types.ts';
import { isFields } from './values.ts';

const MEMBERS = ['receive', 'submit', 'observe', 'deduplicates'];

export function shapeProblem(node: unknown): string | null {
  const expected = 'expected { receive, observe }, and optionally submit';
  if (!isFields(node)) return `it returned ${inspect(node)}; ${expected}`;
  const needed = ['receive', 'observe', ...(node['submit'] === undefined ? [] : ['submit'])];
  const problems = needed
    .filter((name) => typeof node[name] !== 'function')
    .map((name) => `${name} is not a function`);
  // An instance of a class has fields of its own.
  if (node.constructor?.name === 'Object') {
    const unknown = Object.keys(node).filter((name) => !MEMBERS.includes(name));
    problems.push(...unknown.map((name) => `Schism would never use ${name}`));
  }
  return problems.length === 0 ? null : `in its result, ${problems.join(', and ')}; ${expected}`;
}

/** With `receive: raft.handle`, the method would take the returned object for its own. */
export function guardThis(node: HostedNode, onMisuse: (text: string) => void): HostedNode {
  if (node.constructor?.name !== 'Object') return node;
  const misuse = (_: object, key: string | symbol): never => {
    const text = `a method uses this.${String(key)} without its object: wrap it in a function`;
    onMisuse(text);
    throw new TypeError(text);
  };
  const members = { submit: undefined, deduplicates: undefined, ...node };
  return Object.setPrototypeOf(members, new Proxy({}, { get: misuse, set: misuse })) as HostedNode;
}

/** Many libraries refuse a command in this way, and a client must not take that for a success. */
export function saysFailure(result: unknown): boolean {
  if (!isFields(result)) return result === false;
  return result['ok'] === false || result['success'] === false;
}

/** A result of `submit` in a few words. It reads no object, whose getters could run code. */
export function resultText(result: unknown): string {
  if (typeof result === 'string') return JSON.stringify(result);
  return Object(result) === result ? 'an object' : String(result);
}
