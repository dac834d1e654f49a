/** What every saved failure must allow, checked through the commands. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { readTrace } from '../../../sim/trace/index.ts';
import { cli } from '../../cli/harness.ts';
import { inFolder } from '../../pipeline/table/results.ts';
import type { WrongSubject } from './subjects.ts';

export const SCENARIO = 'wrong.yaml';

/** Does the work in a new folder that has the subject's files. */
export function withSubject(
  { scenario, files = {} }: WrongSubject,
  root: string,
  work: () => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(root, 'subject-'));
  for (const [name, text] of Object.entries({ ...files, [SCENARIO]: JSON.stringify(scenario) }))
    writeFileSync(join(folder, name), text);
  return inFolder(folder, work);
}

async function json(...words: string[]) {
  const { code, out, err } = await cli([...words, '--json']);
  expect(out, err).not.toBe('');
  return { code, ...JSON.parse(out) };
}

/** Searches until the scenario fails, and returns the path of the trace. */
export async function savedFailure(seed: number): Promise<string> {
  const trace = 'found.msgpack';
  const flags = ['-j1', '-n5000', `-s${seed}`, '--max-failures=1', '--shrink-attempts=1'];
  const { code, out, err } = await cli(['search', SCENARIO, ...flags, '--out', trace]);
  expect(code, out + err).toBe(1);
  expect(out).not.toContain('No trace saved');
  expect(readTrace(readFileSync(trace)).trace?.footer?.story?.moments).not.toHaveLength(0);
  return trace;
}

/** The trace replays, still fails under `--lenient`, is told, opens in the viewer, and shrinks. */
export async function expectUsable(trace: string): Promise<void> {
  const strict = await json('replay', trace);
  expect(strict).toMatchObject({ outcome: 'same', divergence: null });
  const { invariant } = strict.violation;

  expect(await json('replay', trace, '--lenient')).toMatchObject({
    code: 1,
    hash: strict.hash,
    followed: { skipped: 0, inexact: 0 },
    violation: { invariant },
  });

  const page = trace.replace(/msgpack$/, 'view.html');
  const viewed = await cli(['view', trace, '--story', '--html', page]);
  expect(viewed.code, viewed.err).toBe(0);
  expect(readFileSync(page, 'utf8').includes('"story":[{'), 'the page has a story').toBe(true);

  const out = trace.replace(/msgpack$/, 'shorter.msgpack');
  const shrunk = await json('shrink', trace, '-j1', '--shrink-attempts=1', '--out', out);
  expect(shrunk).toMatchObject({ code: 0, invariant });
  expect(shrunk.story).not.toHaveLength(0);
  expect(await json('replay', out)).toMatchObject({ outcome: 'same', violation: { invariant } });
}
