/** Small programs behave the same in the simulation as in real Node on the loopback address. */
import { build } from 'esbuild';
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, describe, expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { cases } from './alike/all.ts';
import { runFile } from './run-programs.ts';

const main = fileURLToPath(new URL('./alike/main.ts', import.meta.url));
type Lines = ReadonlyMap<string, readonly string[]>;

/** The output of each case, by its name. */
function byCase(lines: readonly string[]): Lines {
  const cases = new Map<string, string[]>();
  for (const line of lines) {
    const [name = ''] = line.split(': ', 1);
    const said = cases.get(name) ?? [];
    said.push(line.slice(name.length + 2));
    cases.set(name, said);
  }
  return cases;
}

async function inNode(): Promise<Lines> {
  const folder = await mkdtemp(join(tmpdir(), 'alike-'));
  try {
    const outfile = join(folder, 'main.mjs');
    const how = { platform: 'node', format: 'esm', target: 'node26' } as const;
    await build({ entryPoints: [main], bundle: true, outfile, ...how });
    const env = { ...process.env, TZ: 'UTC' };
    const { stdout } = await promisify(execFile)(process.execPath, [outfile], { env });
    return byCase(stdout.trimEnd().split('\n'));
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function simulated(): Promise<Lines> {
  const programs = { one: { run: './main.ts' } };
  // The cases print each chunk, so they need the chunks that an idle loopback gives.
  const scenario = { name: 'the same as in Node', programs, duration: '60s', machine: 'mild' };
  const { said } = await runFile(JSON.stringify(scenario), main, '1');
  return byCase(said.map((line) => line.slice('one: '.length)));
}

describe('as in Node', () => {
  let real: Lines;
  let ours: Lines;
  beforeAll(async () => {
    [real, ours] = await Promise.all([inNode(), simulated()]);
  });
  slow.each(Object.keys(cases))('%s', (name) => {
    expect(real.get(name)?.length).toBeGreaterThan(0);
    expect(ours.get(name)).toEqual(real.get(name));
  });
});
