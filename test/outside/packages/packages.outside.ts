/** Published packages work through a partition and a crash. */
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Told } from '../../programs/run-programs.ts';
import { play } from '../play.ts';
import { copyLock } from '../locked.ts';
import { clusters, scenarioOf } from './clusters.ts';
import { useMemoryForFiles } from '../in-memory.ts';

useMemoryForFiles();

type Answer = Readonly<Record<'n' | 'square' | 'born' | 'at', number>>;

const run = promisify(execFile);
const beside = (name: string) => fileURLToPath(new URL(name, import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'packages-'));
const PATIENCE_MS = 600_000;

beforeAll(async () => {
  cpSync(beside('project'), folder, { recursive: true });
  copyLock(folder, folder);
  const flags = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];
  await run('npm', ['ci', ...flags], { cwd: folder });
}, PATIENCE_MS);
afterAll(() => rmSync(folder, { recursive: true }));

test('the lock of the packages names no registry', () => {
  expect(readFileSync(beside('project/package-lock.json'), 'utf8')).not.toContain('"resolved"');
});

describe.each(Object.entries(clusters))('%s', (_name, cluster) => {
  let runs: Told[] = [];
  beforeAll(async () => {
    runs = await play(scenarioOf(cluster), folder, [7, 8, 7]);
  }, PATIENCE_MS);

  test('twenty right answers come from two lives of the server, none through the cut', () => {
    for (const { said, violation } of runs) {
      const all = said.join('\n');
      const answers = [...all.matchAll(/^client: answer (.*)/gm)].map(
        ([, text = '']) => JSON.parse(text) as Answer,
      );
      const squares = Array.from({ length: 20 }, (_, i) => (i + 1) ** 2);
      expect(violation).toBe(null);
      expect(
        answers.map(({ square }) => square),
        all,
      ).toEqual(squares);
      expect([...new Set(answers.map(({ born }) => born))]).toEqual([0, 4000]);
      expect(answers.filter(({ at }) => at > 1100 && at < 2000)).toEqual([]);
      for (const line of cluster.prints ?? []) expect(all).toMatch(line);
      expect(all).not.toContain(folder);
    }
  });

  test('a seed gives the same run after another seed, which gives another', () => {
    expect(runs[2]).toEqual(runs[0]);
    expect(runs[1]?.hash).not.toBe(runs[0]?.hash);
  });
});
