/** A promise reaction runs in the step that has queued it. V8's promise hooks miss some. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

/** The first timer leaves the realm idle. The last throws unless `done` has been called. */
function reactingTo(prepare: string, act: string): string {
  return moduleWith(`let isDone = false;
    const done = () => { isDone = true; };
    const { promise, resolve, reject } = Promise.withResolvers();
    ${prepare};
    setTimeout(() => {}, 10);
    setTimeout(() => { ${act}; }, 20);
    setTimeout(() => assert(isDone), 30);`);
}

slow.each([
  ['resolves an older promise', 'promise.then(done)', 'resolve()'],
  ['rejects an older promise', 'promise.catch(done)', 'reject(1)'],
  ['resolves a promise with a thenable', '', 'resolve({ then: done })'],
  [
    'resolves a promise with another',
    'const old = Promise.resolve(); promise.then(done)',
    'resolve(old)',
  ],
  ['chains on a settled promise', 'resolve()', 'promise.then(done)'],
  ['awaits a number', '', '(async () => done(await 1))()'],
  ['resumes a generator', 'const all = (async function* () { done(await 1); })()', 'all.next()'],
  ['queues a microtask', '', 'queueMicrotask(done)'],
])('the reaction runs in the step that %s', async (_, prepare, act) => {
  const { code, text } = await run(reactingTo(prepare, act), { duration: '100ms' });
  expect(text).not.toContain('handlers-do-not-throw');
  expect([0, 3]).toContain(code);
});

slow.each([
  ['lacks its reaction', ''],
  ['leaves a rejection unhandled', 'done(); reject(new Error())'],
])('a step that %s is a violation', async (_, act) => {
  const { code, text } = await run(reactingTo('', act), { duration: '100ms' });
  expect([code, text]).toEqual([1, expect.stringContaining('handlers-do-not-throw')]);
});
