/** Runs the sync engine of the fixtures, with seed 1. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cli, temporaryFolder } from '../../cli/harness.ts';

const fixture = (name: string) => join(import.meta.dirname, 'fixtures', name);

export interface Given {
  readonly env?: Readonly<Record<string, string>>;
  readonly workload?: object;
  readonly programs?: object;
  readonly [key: string]: unknown;
}

export function optionsOf({ env = {}, workload, programs, ...rest }: Given) {
  return {
    programs: { server: { run: fixture('server.mjs'), env }, ...programs },
    workload: {
      kind: 'replicas',
      adapter: fixture('adapter.mjs'),
      ordered: true,
      env,
      ...workload,
    },
    ...rest,
  } as const;
}

/** `steps('100 1 add edit1')`: at 100 ms, the first replica adds that element. */
export function steps(...lines: string[]) {
  const requests = lines.map((line) => {
    const [at, client, type, element] = line.split(' ');
    return { at: `${at}ms`, client: Number(client), body: { type, element } };
  });
  return { requests };
}

/** Call it once in each test file: its folder is removed after that file. */
export function useEngine() {
  const folder = temporaryFolder();
  let files = 0;

  function file(text: string, ending = 'mjs'): string {
    const path = join(folder, `${++files}.${ending}`);
    writeFileSync(path, text);
    return path;
  }

  /** A copy of the adapter with one change. */
  function adapterWith(old: string, text: string): string {
    const source = readFileSync(fixture('adapter.mjs'), 'utf8');
    if (!source.includes(old)) throw new Error(`the adapter lacks ${old}`);
    return file(source.replace(old, text));
  }

  /** The exit code, and all that the command has printed. */
  async function schism(command: string, scenario: object, ...flags: string[]) {
    const path = file(JSON.stringify(scenario), 'yaml');
    const { code, out, err } = await cli([
      command,
      path,
      '--seed',
      '1',
      '--out',
      `${folder}/`,
      ...flags,
    ]);
    return [code, out + err] as const;
  }

  const run = (given: Given) =>
    schism('run', optionsOf({ machine: 'mild', duration: '3s', ...given }), '--no-html');

  const search = (given: Given, runs: number, ...flags: string[]) =>
    schism('search', optionsOf(given), '--runs', String(runs), '--jobs', '1', ...flags);

  return { file, adapterWith, schism, run, search };
}
