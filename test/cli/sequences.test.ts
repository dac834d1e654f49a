/** While a bug is there, every line that was printed to reproduce or check it still shows it. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { reporter, schedules } from '../../sim/frontends/property/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';
import { expectMatchingFiles, savedFolders, SCENARIOS, typed } from './saved-folder.ts';

const enterFolder = savedFolders();

/** By each printed line, the invariant whose violation it has to show. */
type Model = Map<string, string>;
type Step = fc.AsyncCommand<Model, null>;

const tracesIn = (model: Model): string[] =>
  [...model.keys()].flatMap((line) => /replay (\S+)/.exec(line)?.[1] ?? []);

/** Runs a command, or a property: `raft.yaml { seed: 7 }`. Returns what it has printed. */
async function outputOf(line: string, interrupt = false): Promise<string> {
  const [, file, seed, path] = /^(\S+) \{ seed: (\d+)(?:, path: "(.*)")?/.exec(line) ?? [];
  if (file === undefined) {
    const { code, out, err } = await typed(line, { interrupt });
    expect([0, 1, 3, 130], `${line}\n${err}`).toContain(code);
    return out;
  }
  const runs = schedules(subjectOf(readFileSync(file, 'utf8'), 'raft.yaml', catalogue));
  const options = { seed: Number(seed), reporter, ...(path && { path, endOnFailure: true }) };
  try {
    fc.assert(
      fc.property(runs, (run) => run.holds()),
      options,
    );
    return '';
  } catch (error) {
    return (error as Error).message.replace('Reproduce', `Reproduce ${file}`);
  }
}

async function expectShown(lines: Iterable<readonly [string, string]>): Promise<void> {
  for (const [line, invariant] of lines)
    expect(await outputOf(line), line).toMatch(new RegExp(`✗ ${invariant}|${invariant} violated`));
}

/** `TRACE` in the line stands for one of the traces that were printed. */
function step(line: string, pick = 0, interrupt = false): Step {
  return {
    toString: () => line.replace('TRACE', `TRACE-${pick}`) + (interrupt ? ' and Ctrl-C' : ''),
    check: () => true,
    async run(model) {
      const traces = tracesIn(model);
      const text = await outputOf(
        line.replace('TRACE', traces[pick % traces.length] ?? ''),
        interrupt,
      );
      const invariant = /^✗ (raft\/[\w-]+)/m.exec(text)?.[1];
      const rows = invariant ? text.matchAll(/^ {2}(?:Reproduce|Check fix) (.*)$/gm) : [];
      for (const [, printed = ''] of rows)
        if (!model.has(printed)) model.set(printed, invariant ?? '');
      await expectShown([...model].filter(([printed]) => printed.includes(' replay ')));
      expectMatchingFiles();
    },
  };
}

const file = fc.constantFrom(...Object.keys(SCENARIOS));
const flags = fc.constantFrom('', '', ' --seed 8', ' --set duration=100ms');
const onTrace = ['shrink', 'replay', 'view --html page.html'];
const steps = [
  fc.tuple(file, flags).map(([path, more]) => step(`run ${path}${more}`)),
  file.map((path) => step(`run ${path}`, 0, true)),
  file.map((path) => step(`search ${path} --max-failures 1`)),
  file.map((path) => step(`${path} { seed: 7 }`)),
  ...onTrace.map((command) => fc.nat(3).map((pick) => step(`${command} TRACE`, pick))),
];

slow('no sequence of commands loses a failure (seed 1)', async () => {
  const performed: string[] = [];
  const printed: Model = new Map();
  const sequences = fc.commands(steps, { maxCommands: 16, size: 'max' });
  const law = fc.asyncProperty(sequences, async (commands) => {
    enterFolder();
    const model: Model = new Map();
    // Most commands need a failure to work on, or to destroy.
    await step('run other/raft.yaml').run(model, null);
    await fc.asyncModelRun(() => ({ model, real: null }), commands);
    performed.push(fc.stringify(commands));
    for (const [line, id] of model) if (!line.includes(' replay ')) printed.set(line, id);
  });
  await fc.assert(law, { seed: 1, numRuns: amount(3, 200) });
  for (const word of ['run', 'search', 'seed:', ...onTrace])
    expect(performed.join()).toContain(word);
  // The other lines must need no saved file, so each runs once, in a new folder.
  enterFolder();
  await expectShown(printed);
});
