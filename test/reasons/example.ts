/** An example is what a user does to get a code. It runs in an empty folder of its own. */
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import type { Verdict } from '../../sim/pipeline/index.ts';
import type { Code } from '../../sim/reasons/index.ts';
import { command, gapsOf, inFolder } from '../pipeline/table/results.ts';

export type Example = () => Promise<Verdict>;
export type Examples = { readonly [One in Code]?: Example };
export type Files = Readonly<Record<string, string>>;

export const RAFT = { protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s' };
export const APP = { programs: { app: { run: './app.cjs' } }, duration: '1s' };
export const IDLE = 'setInterval(() => {}, 500);';

export function verdictOf(example: Example, root: string): Promise<Verdict> {
  return inFolder(mkdtempSync(join(root, 'example-')), example);
}

/** Returns the message. */
export async function expectCode(code: string, example: Example, root: string): Promise<string> {
  const verdict = await verdictOf(example, root);
  const given = gapsOf(verdict).find((one) => one.code === code);
  expect(given, JSON.stringify(verdict)).toBeDefined();
  expect(given?.message, 'a field of the message has no value').not.toMatch(
    /\{(?!leader)\w+\}|undefined/,
  );
  return given?.message ?? '';
}

export function write(files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

export function writeScenario(scenario: object, files: Files = {}): string {
  write({ ...files, 'test.yaml': JSON.stringify({ name: 'example', ...scenario }) });
  return join(process.cwd(), 'test.yaml');
}

/** A command on a scenario, with seed 1. */
export function schism(words: string, scenario: object, files?: Files): Example {
  return () => command([...words.split(' '), writeScenario(scenario, files), '--seed', '1']);
}

export function run(scenario: object, files?: Files): Example {
  return schism('run --no-trace --no-html', scenario, files);
}

export function search(runs: number, scenario: object, files?: Files): Example {
  return schism(`search --jobs 1 --runs ${runs}`, scenario, files);
}
