/** A mistake in the user's function is named with its line, and only the class is accused. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { subject } from '../../sim/frontends/property/index.ts';
import { timeLimits } from '../../sim/support/io/index.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run, search } = classProject();
const PING = "host.send(host.peers[0], 'ping');";
const later = (code: string): string => moduleWith(`setTimeout(async () => { ${code} }, 10);`);
const SLIP = '    this.sessions.n1.push(1);';
const THROWS = 'handlers-do-not-throw';
const USES_RELAY = moduleWith(`const it = new Relay(); ${PING}`, 'receive: () => it.receive()');
const withRelay = (relay: string): string => `${relay}\n${USES_RELAY.trim()}`;

const cases: Record<string, readonly [source: string, code: number, text: string, line: number]> = {
  throws: [moduleWith("throw new Error('no config');"), 2, 'no config', 3],
  hangs: [moduleWith('await new Promise(() => {});'), 2, 'never settles', 2],
  'hangs at n2': [
    moduleWith("if (host.id === 'n2') await new Promise(() => setInterval(() => {}, 9));"),
    2,
    'at n2',
    2,
  ],
  'passes an unbound method': [moduleWith(PING, 'receive() { this.term = 1; }'), 2, 'this.term', 2],
  'observes private fields': [
    later('decisions.push(new (class Block { height = 1; #n; get n() { return this.#n; } })())'),
    2,
    'a Block has private fields',
    4,
  ],
  'counts from 0': [
    moduleWith('', 'observe: () => ({ commitIndex: 0, log: [{ index: 0, term: 1 }] })'),
    2,
    'count from 1',
    4,
  ],
  'constructs a socket': [later("new (await import('net')).Socket()"), 3, 'as a program', 3],
  'ignores a timeout': [later("await host.call(host.peers[0], 'a', 1)"), 1, 'was not caught', 3],
  'returns nothing': [moduleWith('return;'), 2, 'it returned undefined', 2],
  'misspells a member': [moduleWith('', 'sumbit() {}'), 2, 'never use sumbit', 2],
  'is a class': ['export default class {}', 2, 'expected a function', 1],
  'does not compile': [moduleWith('let let;'), 2, 'cannot be loaded', 3],
  'observes no log': [
    moduleWith('', 'observe: () => ({ commitIndex: 0 })'),
    2,
    'log is missing',
    4,
  ],
  'observes a cycle': [later('decisions.push(decisions)'), 2, 'contains itself', 4],
  'waits in observe': [moduleWith('', 'observe: () => new Promise(() => {})'), 2, 'not wait', 4],
  'calls no method': [moduleWith(PING, 'receive: () => host.no()'), 2, 'receive failed', 4],
  'hides a wrong name': [later("try { host.send(2, 'a') } catch {}"), 2, 'no node 2', 3],
  'reads a file': [later("(await import('fs')).readFileSync('a')"), 3, 'as a program', 3],
  'opens a socket': [later("(await import('net')).connect(1, 'n2')"), 3, 'as a program', 3],
  'has its class': [withRelay(`class Relay {\n  receive() {\n${SLIP}\n  }\n}`), 1, THROWS, 3],
  'has its factory': [
    withRelay(`function Relay() {\n  return { receive() {\n${SLIP} } };\n}`),
    1,
    THROWS,
    3,
  ],
  'has its class within the function': [
    moduleWith(
      `const relay = new (class {\n        take() { null.term; }\n      })(); ${PING}`,
      'receive: () => relay.take()',
    ),
    1,
    THROWS,
    4,
  ],
  'calls no method of its class': [withRelay('class Relay {\n}'), 2, 'is not a function', 6],
  'exports its function by name': [
    `function create(host) {\n  ${PING}\n` +
      '  return { receive: () => host.no(), observe: () => ({ decisions: [] }) };\n' +
      '}\nexport default create;',
    2,
    'receive failed',
    3,
  ],
  'leaves a rejection': [later("await 0; throw new Error('lost')"), 1, 'handlers-do-not-throw', 3],
};

for (const [title, [source, code, text, line]] of Object.entries(cases)) {
  slow(`a module that ${title}`, async () => {
    const outcome = await run(source);
    expect(outcome.text).toContain(text);
    expect(outcome.text).toContain(`.js:${line}`);
    expect(outcome.code, outcome.text).toBe(code);
  });
}

slow('a native add-on may be imported, but not called', async () => {
  mkdirSync(join(folder, 'node_modules/store'), { recursive: true });
  writeFileSync(
    join(folder, 'node_modules/store/index.js'),
    "module.exports = require('./a.node');",
  );
  const imported = "import { Database } from 'store';";
  expect(await run(moduleWith('decisions.push(1);', '', imported))).toMatchObject({ code: 0 });
  const { text } = await run(moduleWith('new Database();', '', imported));
  expect(text).toMatch(/native add-on store.*\n.*\.js:3/);
});

slow('an infinite loop is named with its line', async () => {
  const before = { ...timeLimits };
  onTestFinished(() => void Object.assign(timeLimits, before));
  Object.assign(timeLimits, { slice: 100, patience: 1500, profile: 300 });
  const { code, text } = await run(later('for (;;) Math.random();'));
  expect(text).toMatch(/\.js:3: n\d does not return from the timer/);
  expect(code).toBe(3);
});

slow('a module that observes nothing to check does not pass', async () => {
  const { code, text } = await search(moduleWith(PING, 'observe: () => ({ decided: [1] })'));
  expect(text).toContain('nothing to check');
  expect(code).toBe(2);
});

slow('a client needs an answer', async () => {
  const { code, text } = await run(moduleWith('', 'submit() {}'), { workload: { clients: 1 } });
  expect(text).toContain('submit failed: it returned undefined');
  expect(code).toBe(2);
});

slow('a decision that all nodes start with is no evidence', async () => {
  const idle = moduleWith("decisions.push('genesis');", 'submit() {}');
  expect(await run(idle, { strict: true })).toMatchObject({ code: 3 });
});

slow('decisions do not turn election safety off', async () => {
  const source = moduleWith('', "observe: () => ({ role: 'leader', term: 1, decisions })");
  expect((await run(source)).text).toContain('both elected leader');
});

slow('an exhaustive search is refused with the reason', async () => {
  const { code, text } = await search(moduleWith(''), {}, ['--strategy', 'exhaustive']);
  expect(text).toContain('cannot compare the objects of a class');
  expect(code).toBe(2);
});

test('subject names what to call for programs', () => {
  expect(() => subject('programs: { a: { run: ./a.js } }')).toThrow('call simulate');
});
