/** A program's changes to shared objects do not leak to other nodes, later runs or the test. */
import channels from 'node:diagnostics_channel';
import { EventEmitter } from 'node:events';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import {
  acceptChanges,
  exchange,
  undoChanges,
  watch,
} from '../../../sim/programs/node/patches/watched.ts';
import { runPrograms } from '../run-programs.ts';
import { slow } from '../../helpers/slow.ts';

const IMPORTS = `
  import { EventEmitter } from 'node:events';
  import net from 'node:net';
  import path from 'node:path';`;
const CHANGE = `
  BigInt.prototype.toJSON = () => 'big';
  Object.defineProperty(Array.prototype, 'last', { value: 'last' });
  net.Socket.prototype.setNoDelay = 'socket';
  EventEmitter.prototype.extra = Error.prototype.extra = path.extra = 'extra';
  EventEmitter.defaultMaxListeners = 3;
  delete Math.hypot;
  Object.freeze(Object.prototype);`;
const LOOK = `console.log('=', typeof 1n.toJSON, [].last, typeof new net.Socket().setNoDelay,
  new EventEmitter().extra, new Error().extra, path.extra, EventEmitter.defaultMaxListeners,
  typeof Math.hypot, Object.isFrozen(Object.prototype))`;
const CHANGED = '= function last string extra extra extra 3 undefined false';
const UNCHANGED = '= undefined undefined function undefined undefined undefined 10 function false';

const looksAt = (ms: number) => `${IMPORTS} setTimeout(() => ${LOOK}, ${ms});`;
const looks = async (programs: Readonly<Record<string, string>>) =>
  (await runPrograms(programs)).said.filter((line) => line.includes('='));

function expectHostUnchanged(): void {
  for (const one of [new EventEmitter(), new Error(), path]) expect('extra' in one).toBe(false);
  expect(EventEmitter.defaultMaxListeners).toBe(10);
}

test.each([
  ['at its start', CHANGE],
  ['in a later tick', `setTimeout(() => { ${CHANGE} }, 5);`],
])('changes to prototypes and modules %s stay with the program', async (_when, change) => {
  const lines = await looks({ a: looksAt(10) + change, b: looksAt(20) });
  expect(lines).toEqual([`a: ${CHANGED}`, `b: ${UNCHANGED}`]);
  expectHostUnchanged();
});

slow('a change after many ticks is undone when the run ends', async () => {
  const late = `let turns = 0; setInterval(() => { if (++turns === 200) { ${CHANGE} } }, 10);`;
  expect(await looks({ a: looksAt(3000) + late })).toEqual([`a: ${CHANGED}`]);
  expectHostUnchanged();
  expect(await looks({ b: looksAt(1) })).toEqual([`b: ${UNCHANGED}`]);
});

slow('changes at a restart do not reach a node that ran just before it', async () => {
  const programs = { a: looksAt(10) + CHANGE, b: `${looksAt(3000)} setInterval(() => {}, 10);` };
  const { said } = await runPrograms(programs, { faults: [{ at: '2s', kill: 'a', for: '100ms' }] });
  expect(said.filter((line) => line.includes('='))).toEqual([
    `a: ${CHANGED}`,
    `a: ${CHANGED}`,
    `b: ${UNCHANGED}`,
  ]);
});

test('the stack limit, which the realm sets in every tick, is no change by a program', () => {
  const shared = { stackTraceLimit: 10, other: 1 };
  watch(shared);
  acceptChanges();
  Object.assign(shared, { stackTraceLimit: 100, other: 2 });
  expect(undoChanges().map(({ key }) => key)).toEqual(['other']);
});

test('an object with many patches shows no trace of them', () => {
  const shared = { first: 1, second: 2 };
  const added = Object.fromEntries(Array.from({ length: 50 }, (_, i) => [`colour${i}`, i]));
  watch(shared);
  acceptChanges();
  Object.assign(shared, added);
  const patches = undoChanges();
  expect(Reflect.ownKeys(shared)).toEqual(['first', 'second']);
  patches.forEach(exchange);
  expect(Reflect.ownKeys(shared)).toEqual(['first', 'second', ...Object.keys(added)]);
  patches.forEach(exchange);
  expect(shared).toStrictEqual({ first: 1, second: 2 });
});

test('a spy of the test stays in place', async () => {
  await looks({ a: looksAt(1) });
  const spy = vi.spyOn(path, 'extname');
  await looks({ a: looksAt(1) });
  expect(Reflect.get(path, 'extname')).toBe(spy);
  spy.mockRestore();
});

test.each([
  `(await import('node:async_hooks')).createHook({ init: fail }).enable()`,
  `(await import('node:v8')).promiseHooks.onInit(fail)`,
  `(await import('node:diagnostics_channel')).channel('leftover').subscribe(fail)`,
])('a hook fires only for its program, and its error ends only that program: %s', async (hook) => {
  const work = `channel('leftover').publish(1); new Promise(() => {});`;
  const head = `import { channel } from 'node:diagnostics_channel';`;
  const { said, violation } = await runPrograms({
    a: `${head} let isArmed = false;
      const fail = () => { if (isArmed) throw new Error('in the hook'); };
      ${hook};
      setTimeout(() => { isArmed = true; }, 5);
      setTimeout(() => { ${work} }, 20);`,
    b: `${head} setTimeout(() => { ${work} console.log('unheard'); }, 10);`,
  });
  expect(said).toEqual(['b: unheard']);
  expect(violation).toMatch(/^a .*in the hook/);
  expect(channels.hasSubscribers('leftover')).toBe(false);
});

test('promises of a vm context settle within the tick', async () => {
  const { said } = await runPrograms({
    a: `import vm from 'node:vm';
      const sleep = () => new Promise((done) => setTimeout(done, 5));
      const code = '(async () => { await sleep(); await null; await sleep(); return 7; })()';
      console.log(await vm.runInNewContext(code, { sleep }), performance.now());`,
  });
  expect(said).toEqual(['a: 7 10']);
});
