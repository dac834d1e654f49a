/** A search of programs gives single runs to its threads, and must end as one thread does. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { search } from '../../sim/pipeline/index.ts';
import { Pool } from '../../sim/support/threads/pool.ts';
import { cliProcess, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { nodeFile } from '../maelstrom/harness.ts';

const folder = temporaryFolder();

function written(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function withJobs(jobs: number, args: readonly string[]): Record<string, unknown> {
  const flags = ['--seed', '1', '--json', '--out', folder, '--jobs', String(jobs)];
  return JSON.parse(cliProcess([...args, ...flags]).out) as Record<string, unknown>;
}

slow('a budget of work ends single runs where it ends a block', async () => {
  const start = vi.spyOn(Pool.prototype, 'left', 'get').mockReturnValue(0);
  written('idle.cjs', 'setInterval(() => {}, 300);');
  const text = '{ programs: { idle: { run: ./idle.cjs } }, duration: 1s }';
  const opened = await openScenario(text, join(folder, 'idle.yaml'), catalogue);
  if (!opened.ok) throw new Error(opened.problems[0]?.message);
  const totals = (threads: number, work: number) =>
    search(
      { subject: opened.open, seed: '1' },
      { runs: 99, work, jobs: { threads, isLazy: true } },
    );
  const least = await totals(1, 1);
  expect(await totals(2, 1)).toEqual(least);
  expect((await totals(2, least.work + 1)).runs).toBe(least.runs + 1);
  start.mockRestore();
});

slow('two threads report the same failures as one', () => {
  const threads = written('threads', '');
  written(
    'dice.mjs',
    `import { observe } from 'schism/observe';
    setTimeout(() => observe({ eyes: Math.ceil(6 * Math.random()) }), 10);
    setInterval(() => {}, 300);`,
  );
  written(
    'rules.mjs',
    `import { appendFileSync } from 'node:fs';
    import { isMainThread } from 'node:worker_threads';
    export const always = {
      'is noted': () => isMainThread || !appendFileSync(${JSON.stringify(threads)}, 'worker'),
      'no one': ({ dice }) => dice.every(({ eyes }) => eyes !== 1),
      'no six': ({ dice }) => dice.every(({ eyes }) => eyes !== 6),
    };`,
  );
  const file = written(
    'dice.yaml',
    'programs: { dice: { run: ./dice.mjs } }\nalways: ./rules.mjs\nfaults: [pause]\nduration: 1s',
  );
  const alone = withJobs(1, ['search', file]);
  expect(alone).toHaveProperty('verdict.failures.length', 2);
  expect(withJobs(2, ['search', file])).toEqual(alone);
  expect(readFileSync(threads, 'utf8')).toContain('worker');
});

slow('maelstrom test has the same statistics if a worker has made the last run', () => {
  const flags = '-w lin-kv --node-count 3 --time-limit 4 --nemesis partition --test-count 2';
  const args = ['maelstrom', 'test', '--bin', nodeFile('raft'), ...flags.split(' ')];
  const alone = withJobs(1, args);
  expect(alone).toHaveProperty('statistics.operations');
  expect(withJobs(2, args)).toEqual(alone);
});
