/** What a command says before it has finished, and what Ctrl-C leaves of its work. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect } from 'vitest';
import { runCli } from '../../sim/cli/program.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { failureOf } from '../../sim/pipeline/failure.ts';
import { failureIn, search } from '../../sim/pipeline/index.ts';
import { saveFound } from '../../sim/pipeline/save/save-found.ts';
import { replayStory } from '../../sim/report/index.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { cli, temporaryFolder } from './harness.ts';

const folder = temporaryFolder();
const trace = join(folder, 'found.msgpack');
const file = join(folder, 'late.yaml');
writeFileSync(join(folder, 'late.cjs'), "setTimeout(() => { throw new Error('too late'); }, 50);");
writeFileSync(
  file,
  '{ programs: { app: { run: ./late.cjs } }, faults: [{ at: 900ms, pause: app }], duration: 1s }',
);
const INVARIANT = /Run \d violates programs\/no-uncaught-error; shrinking .*found\.msgpack/;
const STORY = /\d+ ms {2}(?:▶ )?app exits with an uncaught Error: too late/;

/** Presses Ctrl-C at the first note that matches, and keeps the trace as it is then. */
async function searchUntil(note: RegExp, ...flags: string[]) {
  const result = { out: '', err: '', code: 0, copy: join(folder, 'copy.msgpack') };
  let interrupt: (() => void) | null = null;
  let now = 0;
  await runCli(['search', file, '--seed', '1', '--json', '--out', trace, ...flags], {
    env: {},
    out: { isTty: false, columns: 100 },
    err: { isTty: false },
    print: (text) => void (result.out += text),
    note(text) {
      result.err += text;
      if (!note.test(text)) return;
      // A signal's handler runs only when the current work yields.
      queueMicrotask(() => copyFileSync(trace, result.copy));
      interrupt?.();
    },
    readInput: () => new Uint8Array(),
    clock: () => (now += 1000),
    onInterrupt(listener) {
      interrupt = listener;
      return () => void (interrupt = null);
    },
    exit: (code) => void (result.code = code),
  });
  return result;
}

slow.each([
  ['the invariant', INVARIANT, []],
  ['with -v, the story', STORY, ['-v']],
])('%s is printed before the shrink, and Ctrl-C then gives a report', async (_, note, flags) => {
  const { out, err, code, copy } = await searchUntil(note, ...flags);
  expect(code).toBe(130);
  expect(err).not.toMatch(/Shrunk|is shrunk/);
  expect(JSON.parse(out)).toMatchObject({ verdict: { outcome: 'failed' } });
  expect((await cli(['explain', copy])).out).toMatch(STORY);
});

slow('a run of programs has a story without a timeline or a schedule (seed 1)', async () => {
  writeFileSync(
    join(folder, 'once.cjs'),
    `const fs = require('fs');
    fs.mkdirSync('/data/lock');
    fs.fsyncSync(fs.openSync('/data', 'r'));
    setInterval(() => {}, 50);`,
  );
  const text = '{ programs: { app: { run: ./once.cjs } }, machine: mild, disk: { sync_ms: 0 } }';
  const opened = await openScenario(text, join(folder, 'once.yaml'), catalogue);
  assert(opened.ok);
  const { found } = await search(
    { subject: opened.open, seed: '1', strategy: 'random-walk' },
    { runs: 20 },
  );
  assert(found);
  const failure = failureOf(opened.open, found);
  const faultUs = 777_000;
  const steps = failure.steps.map((step) => ({ ...step, at: faultUs }));
  const saved = saveFound({ ...failure, steps }, { name: 'once', out: trace });
  assert(saved && failure.timeline === undefined);
  const story = replayStory(saved.bytes, opened.open.catalogue);
  expect(story?.moments.map((line) => line.text).join()).toMatch(/restarts.*EEXIST/);
  expect(story?.moments.at(-1)?.at).toBe(faultUs);
  const stored = readTrace(saved.bytes).trace;
  assert(stored);
  // The command `shrink` begins with these steps.
  expect((await failureIn(stored))?.steps.find(({ fault }) => fault)?.at).toBe(faultUs);
});

slow('run --runs prints the story of the first failing seed only', async () => {
  const { err } = await cli([file, '--runs', '3', '--seed', '1']);
  expect(err.match(/^Seed \d violates/gm)).toEqual(['Seed 1 violates']);
  expect(err).toMatch(STORY);
});
