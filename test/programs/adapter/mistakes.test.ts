/** A wrong adapter is named with its line. It neither passes nor blames the database. */
import { expect } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { Project } from './project.ts';

const project = new Project();
const faults = [{ at: '1s', kill: 'db-1', for: '100ms' }];
const LAST = '(await listOf(host, key)).at(-1)';
const APPEND = "call(host, { type: 'append', key, value })";

/** It connects in line 3, reads in line 4, writes in line 5, and has `cas` in line 6. */
function adapterWith(changed: Readonly<Record<string, string | undefined>>): string {
  const bodies = {
    read: `return ${LAST} ?? null`,
    write: `await ${APPEND}`,
    cas: "return call(host, { type: 'cas', key, from, value: to })",
    ...changed,
  };
  const methods = Object.entries(bodies).map(([name, body]) =>
    body === '' ? '' : `  async ${name}({ key, value, from, to }) { ${body}; },`,
  );
  return project.adapter(`import { NoEffect } from 'schism';
import { call, listOf } from './call.ts';
export default (host) => ({
${methods.join('\n')}
});`);
}

slow.each([
  [{ read: `return ${LAST}` }, 2, /\.ts:4: .*returned undefined; expected an integer/],
  [{ read: `return ${LAST}?.toString() ?? null` }, 2, /\.ts:4: .*returned "\d"/],
  [{ read: `return Number(${LAST})` }, 2, /\.ts:4: .*returned NaN/],
  [{ read: `return ${LAST} ?? 0` }, 2, /\.ts:4: .*before any write.*expected null/],
  [{ read: `return ${LAST}.value` }, 2, /\.ts:4: .*TypeError/],
  [{ write: 'await put(key)' }, 2, /\.ts:5: .*ReferenceError: put/],
  [{ write: APPEND }, 2, /\.ts:5: .*before the database could answer/],
  [{ read: 'return listOf(host, key)[0] ?? null' }, 2, /\.ts:4: .*before the database could/],
  [{ read: 'return new Set(await listOf(host, key))' }, 2, /\.ts:4: .*returned a Set; expected/],
  [{ write: "return fetch('http://db-1:81').catch((e) => e)" }, 3, /no write request succeeded/],
  [{ cas: 'return 1' }, 2, /\.ts:6: .*expected true or false/],
  [{ cas: '' }, 2, /\.ts:3: .*lacks the operation cas/],
  [{ read: 'await new Promise(() => {})' }, 3, /could not read .*no answer .*\.ts:4/],
  [{ write: 'await new Promise(() => {})' }, 3, /no write request succeeded: no answer .*\.ts:5/],
  [{ write: "throw new Error('denied')" }, 3, /no write request succeeded: .*denied.*\.ts:5/],
  [{ read: `return ${LAST} ? JSON.parse('?') : null` }, 3, /final reads did not end.*\.ts:4/],
])('an adapter with %j ends with code %i', async (changed, code, message) => {
  const result = await project.run({ faults, workload: { adapter: adapterWith(changed) } });
  expect(result).toEqual([code, expect.stringMatching(message)]);
});

slow('a write may show after an error, but not after NoEffect', async () => {
  for (const [error, code] of Object.entries({ Error: 0, NoEffect: 1 })) {
    const write = `console.log(key); await ${APPEND}; if (value > 1) throw new ${error}('no')`;
    const workload = { adapter: adapterWith({ write }), cas: false };
    const [actual, text] = await project.run({ workload });
    expect(actual, text).toBe(code);
  }
});

slow.each([
  ['export const x = 1;', 2, /expected a function as the default export/],
  ["\nthrow new Error('early');", 2, /\.ts:2: .*early/],
  ["#!/usr/bin/env node\nconsole.log('hello');", 2, /printed hello; expected a line/],
  ['#!/usr/bin/env node\nprocess.exit(4);', 3, /could not read .*exit code 4/],
])('the file %j ends with code %i', async (text, code, message) => {
  const result = await project.run({ workload: { adapter: project.adapter(text) } });
  expect(result).toEqual([code, expect.stringMatching(message)]);
});

slow.each([
  [{ kind: 'regster' }, /case\.yaml:\d+.*register/],
  [{ adapter: './none.ts' }, /there is no file \.\/none\.ts/],
  [{ program: 'bd' }, /there is no program "bd"/],
  [{ consistency: 'causal' }, /only list-append has levels/],
  [{ kind: 'list-append', consistency: 'firm' }, /consistency model firm/],
  [{ commands: ['backup'] }, /lacks the command backup/],
  [{ requests: [{ at: '1s', client: 1, body: { type: 'write' } }] }, /request 1 is not/],
])('the workload %j is a mistake', async (workload, message) => {
  expect(await project.run({ workload })).toEqual([2, expect.stringMatching(message)]);
});
