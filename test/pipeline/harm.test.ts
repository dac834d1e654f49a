/** The story of `finally` ends at the harm, or at the end of its wait. Every search has seed 1. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect } from 'vitest';
import { examineFinally } from '../../sim/pipeline/explain/harm.ts';
import { testPrograms } from '../../sim/frontends/simulate/index.ts';
import type { FinalTools } from '../../sim/programs/cluster/index.ts';
import { redis } from '../../sim/programs/stand-ins/index.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { eventsIn, factsIn } from '../programs/story-lines.ts';

const folder = temporaryFolder();
let files = 0;

async function failureOf(text: string, checks: object) {
  const run = join(folder, `${++files}.mjs`);
  writeFileSync(
    run,
    `import net from 'node:net'; import { observe } from 'schism/observe';
    const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
    const socket = net.connect(6379, 'redis');
    const ask = (command) =>
      new Promise((done) => socket.once('data', done).write(command + '\\r\\n'));
    ${text}`,
  );
  const programs = { redis: redis(), worker: { run } };
  const options = { programs, faults: {}, duration: '1s', seed: 1, runs: 1, out: `${folder}/` };
  const { failures } = await testPrograms({ ...options, ...checks }, run, { warn() {} });
  const { storyData: story, paths, passesWithMoreTime } = failures[0] ?? {};
  if (!story || !paths) throw new Error('no failure was saved');
  const { trace } = readTrace(readFileSync(paths.trace));
  expect(trace?.footer?.story?.moments).toEqual(story.moments);
  expect(eventsIn(story)).toEqual(trace?.events.map(({ index }) => index));
  const lines = [...story.moments.map((one) => one.text), ...story.ending.details];
  return {
    saved: failures[0],
    story,
    told: lines.join('\n'),
    log: paths.log ?? '',
    passesWithMoreTime,
  };
}

const ids = ({ redis: store }: FinalTools): Promise<string[]> => store.lrange('ids', 0, -1);
const pushes = (id: string) =>
  `for (let i = 0; ; i++) await ask('RPUSH ids ' + (${id})), await sleep(100);`;

slow('lasting harm ends the story, and the log file has the whole run', async () => {
  const { story, told, log, passesWithMoreTime } = await failureOf(pushes('i === 7 ? 3 : i'), {
    async finally(tools: FinalTools) {
      const all = await ids(tools);
      return new Set(all).size === all.length || 'an id is used twice';
    },
  });
  expect(factsIn(story)).toEqual([expect.stringContaining('RPUSH ids 3')]);
  expect(told).toMatch(/ids 6[^]*ids 3\nthe check `finally` now fails as it does at the end/);
  expect(told).not.toMatch(/ids 8|similar/);
  expect(readFileSync(log, 'utf8')).toContain('RPUSH ids 30');
  expect(passesWithMoreTime).toBe(false);
});

slow('the story does not end before a fault that the failure needs', async () => {
  const { saved } = await failureOf(pushes('i'), {
    finally: async (tools: FinalTools) => !(await ids(tools)).includes('3'),
  });
  assert(saved?.shrunk);
  const fault = { kind: 'pause', nodes: ['worker'] } as const;
  const timeline = { faults: [{ fault, atUs: 900_000, forUs: 1000 }], durationUs: 2_000_000 };
  const failure = { ...saved.failure, timeline };
  const violation = { ...saved.violation, event: Infinity };
  for (const isMinimal of [false, true]) {
    const shrunk = { ...saved.shrunk, violation, isMinimal };
    expect((await examineFinally({ failure, shrunk }))?.harm?.isLasting).toBe(!isMinimal);
  }
});

slow('harm that grows is told until it is complete', async () => {
  const { story } = await failureOf(pushes('i === 4 || i === 9 ? 0 : i'), {
    async finally(tools: FinalTools) {
      const all = await ids(tools);
      const twice = all.length - new Set(all).size;
      return twice === 0 || `${twice} duplicates`;
    },
  });
  expect(factsIn(story)).toHaveLength(2);
  expect(story.moments.at(-2)?.at).toBeLessThan(1_500_000);
});

slow('harm that is done during the wait for recovery is told too', async () => {
  const worker = `await ask('RPUSH ids a'); await sleep(100); await ask('RPUSH ids b');
    await sleep(30_000); await ask('RPUSH ids b'); await ask('RPUSH ids c');`;
  const { told } = await failureOf(worker, {
    async finally(tools: FinalTools) {
      const all = await ids(tools);
      return all.includes('c') ? `the ids are ${all.join()}` : 'c is missing';
    },
  });
  expect(told).toMatch(/ids b[^]*ids b[^]*ids c/);
});

/** The third job is taken after `stuckMs`. The step that makes `finally` fail is a healthy one. */
const jobs = (stuckMs: number) => `
  observe({ done: false });
  for (let i = 0; i < 3; i++) {
    await ask('RPUSH ids ' + i);
    if (i === 2) console.log('no handler'), await sleep(${stuckMs});
    await ask('LPOP ids');
  }
  observe({ done: true });`;
const isEmpty = async (tools: FinalTools) => (await ids(tools)).length === 0 || 'a job waits';
const isDone = { done: ({ worker }: { worker: { done: boolean }[] }) => worker[0]?.done === true };

slow('a hang is told to the end of its wait, with what the programs wait for', async () => {
  const { story, told, passesWithMoreTime } = await failureOf(jobs(5e6), { finally: isEmpty });
  expect(told).toMatch(/no handler\n.*still fails after a wait of 90000 ms\n[^]*has been waiting/);
  expect(story.ending.at).toBeGreaterThan(90_000_000);
  expect(passesWithMoreTime).toBe(false);
});

slow.each([
  ['finally', 200_000, true, { finally: isEmpty }],
  ['eventually', 200_000, true, { eventually: isDone }],
  ['eventually', 5e6, false, { eventually: isDone }],
])('whether more time helps %s with a delay of %i ms: %s', async (_, ms, helps, checks) => {
  expect((await failureOf(jobs(ms), checks)).passesWithMoreTime).toBe(helps);
});

/** The first push makes `finally` fail. Only after a pause does it fail for good. */
const afterPause = (body: string) => `
  await sleep(1500);
  const isLate = performance.now() > 1600;
  ${body}`;

slow.each([
  ['harm', `await ask('RPUSH ids ' + (isLate ? 1 : 2));`, 'now fails as it does at the end'],
  ['a hang', `await ask('RPUSH ids 1'); if (!isLate) await ask('LPOP ids');`, 'still fails after'],
])('the run without faults shows that the first step of a kind is %s', async (_, body, line) => {
  const { told } = await failureOf(afterPause(body), {
    faults: { pause: ['worker'] },
    duration: '5s',
    runs: 50,
    finally: async (tools: FinalTools) => !(await ids(tools)).includes('1'),
  });
  expect(told).toContain(line);
});

slow('a push is no harm if its consumer is stuck on a half-open connection', async () => {
  const worker = `
    function consume() {
      const link = net.connect(6379, 'redis').on('error', () => {}).on('close', consume);
      const take = () => link.write('BLPOP ids 0\\r\\n');
      link.on('connect', take).on('data', take);
    }
    socket.destroy();
    consume();
    await sleep(6000);
    net.connect(6379, 'redis').end('RPUSH ids 1\\r\\n').resume();`;
  const options = { faults: { crash: ['redis'] }, duration: '5s', runs: 50, finally: isEmpty };
  const { told } = await failureOf(worker, options);
  expect(told).toMatch(/still fails after a wait of 90000 ms[^]*half-open/);
});
