/** The comparison of types behind `npm run api` tells a harmless change from a break. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';

const cwd = mkdtempSync(join(tmpdir(), 'schism-types-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const released = `
  export type Kind = 'a' | 'b';
  export interface Seat { id: string; next?: Seat }
  export interface Options { name: string; kinds?: Kind[]; time?: string | number; old?: true }
  export interface Result { runs: number; found: { type: 'x'; at: number } | { type: 'y' } }
  export type Rule = (seat: Seat) => boolean;
  export declare function run(options: Options): Promise<Result>;
  export declare const limit: number;`;

function api(source: string, ...flags: string[]) {
  writeFileSync(join(cwd, 'index.ts'), source);
  const { status, stdout } = spawnSync(
    process.execPath,
    [resolve('scripts/tools/api.mjs'), ...flags],
    {
      cwd,
    },
  );
  return { status, lines: String(stdout).split('\n').filter(Boolean) };
}

test('renames and additions pass, and each kind of break is named', () => {
  mkdirSync(join(cwd, 'test/released/abc1234'), { recursive: true });
  mkdirSync(join(cwd, 'scripts'));
  const files = {
    'package.json': '{ "exports": { ".": { "default": "./dist/index.js" } } }',
    'scripts/tsconfig.build.json':
      '{ "compilerOptions": { "strict": true, "lib": ["es2015"], "types": [] } }',
    'test/released/known-breaks.txt': 'abc1234 schism limit is no longer exported\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const freeze = ['--freeze', 'test/released/abc1234/types.json'];
  expect(api(released, ...freeze).status).toBe(0);

  const harmless = released
    .replaceAll('Seat', 'NodeSpec')
    .replace('name: string;', 'name: string; seed?: number;')
    .replace('runs: number;', 'runs: number; events: number;')
    .replace('options: Options', 'options: Options | string, more?: object')
    .replace('limit: number;', 'other: 1; export type Seat = NodeSpec;');
  expect(api(harmless, '--check')).toEqual({ status: 0, lines: [] });

  const broken = released
    .replace("'a' | 'b'", "'a' | 'b' | 'c'")
    .replace('name: string;', 'name?: string; seed: number;')
    .replace('string | number; old?: true', 'string')
    .replace('at: number', 'at: number | null')
    .replace('seat: Seat', 'seat: Seat, time: number')
    .replace('export interface Seat', 'interface Seat');
  expect(api(broken, ...freeze).status).toBe(1);
  expect(api(broken, '--check')).toEqual({
    status: 1,
    lines: [
      'Kind may now be "c"',
      'Options.name may now be undefined',
      'Options.old is gone',
      'Options.seed is now required',
      'Options.time no longer takes number',
      'Result.found.at may now be null',
      'Rule needs more arguments',
      'schism type Seat is no longer exported',
    ].map((line) => `abc1234 ${line}`),
  });
});
