/** Runs a command on a scenario in a folder, and gives its verdict in a few words. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Verdict } from '../../../sim/pipeline/index.ts';
import { cli } from '../../cli/harness.ts';

/** Without `runs` it is `schism run`, and otherwise a search. */
export async function verdictIn(folder: string, scenario: object, runs?: number): Promise<Verdict> {
  const file = join(folder, 'test.yaml');
  writeFileSync(file, JSON.stringify({ name: 'a test', seed: 1, ...scenario }));
  const command =
    runs === undefined ? ['run', '--no-html'] : ['search', '--runs', `${runs}`, '--jobs', '1'];
  const { out, err } = await cli([...command, file, '--json', '--out', `${folder}/`]);
  const { verdict } = JSON.parse(out);
  if (verdict === undefined) throw new Error(out + err);
  return verdict;
}

/** Warnings are in parentheses. */
export function brief({ outcome, failures, reasons, warnings = [] }: Verdict): string {
  return [
    outcome,
    ...failures.map(({ invariant }) => invariant),
    ...reasons.map(({ code }) => code),
    ...warnings.map(({ code }) => `(${code})`),
  ].join(' ');
}

/** The examples of the warnings, a line each. Each must have a story, and a trace that replays. */
export async function examplesIn({ warnings = [] }: Verdict): Promise<string> {
  const shown = warnings.filter(({ data }) => 'example' in data);
  for (const { code, data } of shown) {
    const { out } = await cli(['replay', String(data['trace']), '--json', '--allow-outside']);
    const violation = { invariant: `warning/${code}`, message: data['example'] };
    expect(JSON.parse(out)).toMatchObject({ violation });
    expect(readFileSync(String(data['story']), 'utf8')).toMatch(/\d ms /);
  }
  return shown.map(({ data }) => String(data['example'])).join('\n');
}
