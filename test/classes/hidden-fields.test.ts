/** Decisions and commands are refused only if they differ in a field that their copy lacks. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

const hiding = (value: string): string =>
  `Object.defineProperty({ n: 1 }, 'body', { value: ${value} })`;
const decided = (decision: string) =>
  run(moduleWith(`setTimeout(() => decisions.push(${decision}), 100);`), { strict: true });

slow.each([
  [`{ [Symbol.for('tag')]: host.id, block: ${hiding('host.id')} }`, 'body'],
  [hiding('{ from: host.id }'), 'body'],
  [`{ blocks: new Map([['first', [${hiding('host.id')}]]]) }`, 'body'],
  ['new (class { get body() { return host.id; } })()', 'body'],
  ['new (class { get body() { return new WeakMap().get(this) ?? host.id; } })()', 'body'],
  ["Object.defineProperty({}, 'body', { get: () => host.id })", 'body'],
  ["new Error('no', { cause: host.id })", 'cause'],
  ["new Error('no', { cause: new Error('why', { cause: host.id }) })", 'cause'],
])('%s is refused', async (decision, field) => {
  const { code, text } = await decided(decision);
  expect(text).toContain(`differ only in the hidden field ${field}; give them a toJSON`);
  expect(code).toBe(2);
});

slow.each([
  ['an equal field', hiding("host.id === 'n1' ? { a: 1, b: 2 } : { b: 2, a: 1 }")],
  ['a cache that one node has filled', hiding("host.id === 'n1' ? 'hash' : null")],
  ['a field that only one node has', `host.id === 'n1' ? ${hiding('7')} : { n: 1 }`],
  ['a callback', hiding('() => host.id')],
  ['a toJSON', `Object.assign(${hiding('host.id')}, { toJSON: () => 1 })`],
  ['an equal RegExp and cause', "[/a/i, new Error('no', { cause: new Error('why') })]"],
  ['a getter that caches', 'new (class { get hash() { return (this.known ??= host.id); } })()'],
  ['a getter that throws', 'new (class { get body() { throw new Error(host.id); } })()'],
])('%s passes', async (_, decision) => {
  const { code, text } = await decided(decision);
  expect(code, text).toBe(0);
});

slow('a hidden field that changes later is compared too', async () => {
  const body = `const key = Symbol('body');
    decisions.push({ [key]: 0 });
    setTimeout(() => (decisions[0][key] = host.id), 100);`;
  const { code, text } = await run(moduleWith(body), { strict: true });
  expect([code, text]).toEqual([3, expect.stringContaining('differ only under Symbol(body)')]);
});

slow('a visible difference is still a violation', async () => {
  const { text } = await decided("{ n: host.id, [Symbol.for('body')]: host.id }");
  expect(text).toContain('✗ consensus/agreement');
});

slow('a getter that caches through a helper does not change the decision', async () => {
  const body = `const hashOf = (block) => (block.known ??= 1);
    setTimeout(() => decisions.push(new (class { get hash() { return hashOf(this); } })()), 100);
    setInterval(() => {}, 200);`;
  const { code, text } = await run(moduleWith(body));
  expect(code, text).toBe(0);
});

slow.each([
  [`{ term: 1, command: ${hiding('host.id')} }`, 2],
  ['{ term: 1, pattern: new RegExp(host.id) }', 1],
  [`{ term: 1, command: ${hiding('7')} }`, 0],
  ["{ term: 1, command: 'x', [Symbol.for('owner')]: host.id }", 0],
  ["{ term: 1, command: { n: host.id, [Symbol.for('body')]: host.id } }", 1],
])('a log with the entry %s exits with %i', async (entry, expected) => {
  const body = `const log = [];
    const role = host.id === 'n1' ? 'leader' : 'follower';
    setTimeout(() => log.push(${entry}), 100);`;
  const observe = 'observe: () => ({ role, term: 1, commitIndex: log.length, log })';
  const { code, text } = await run(moduleWith(body, observe), {
    skip: ['raft/commit-on-majority'],
  });
  expect(code, text).toBe(expected);
});
