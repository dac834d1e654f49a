/** Each check of a failure at each entry point, with a right and a wrong program. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { simulate } from 'schism';
import { plugin, schedules, type Schedule } from 'schism/property';
import { GeneratedScenario } from '../../../sim/frontends/property/index.ts';
import { expect } from 'vitest';
import { write, writeScenario, type Files } from '../../reasons/example.ts';
import { called, inFolder, OUTCOMES, schism, type Result } from '../table/results.ts';

interface Scenario {
  readonly programs: Readonly<Record<string, { readonly run: string }>>;
  readonly always?: string;
  readonly duration: string;
}

export interface Row {
  readonly scenario: Scenario;
  readonly files: (isRight: boolean) => Files;
  readonly invariant: string;
  /** The outcome for the right and for the wrong program, and the entry points that have others. */
  readonly outcomes: Outcomes;
  readonly exceptions?: Readonly<Record<string, Outcomes>>;
  /** What the output says about the program whose result the simulator has changed. */
  readonly says: readonly [of: 'right' | 'wrong', text: RegExp];
}

type Outcomes = readonly [right: string, wrong: string];
type EntryPoint = (row: Row) => Promise<Result>;

const RUNS = 2;
const FEW = `--runs ${RUNS} --jobs 1`;

function command(words: string): EntryPoint {
  return async () => {
    const { code, out, err } = await schism([...words.split(' '), 'test.yaml', '--seed', '1']);
    return { outcome: OUTCOMES[code] ?? String(code), text: out + err };
  };
}

/** The command with a regression file. A campaign has a folder for each scenario. */
function withFile(words: string, folder = 'kept'): EntryPoint {
  return (row) => {
    const saved = { format: 1, invariant: row.invariant, message: '', changes: {}, seed: '1' };
    write({ [`${folder}/a.regression`]: JSON.stringify(saved) });
    return command(`${words} --regressions kept`)(row);
  };
}

/** It takes paths that are relative to the test. */
async function simulated({ scenario }: Row): Promise<Result> {
  const { always, duration } = scenario;
  const rules = always && (await import(pathToFileURL(always).href));
  const programs = Object.fromEntries(
    Object.entries(scenario.programs).map(([name, one]) => [
      name,
      { ...one, run: resolve(one.run) },
    ]),
  );
  const how = { runs: 14, seed: 1, out: `${resolve('out')}/` };
  return called(() => simulate({ programs, duration, ...rules, ...how }));
}

function property(isAsync: boolean): EntryPoint {
  return async () => {
    const { subject } = await GeneratedScenario.open(readFileSync('test.yaml', 'utf8'), '1');
    const settings = { seed: 1, numRuns: RUNS, endOnFailure: true, plugins: [plugin()] };
    const holds = (run: Schedule): boolean => run.holds();
    const later = fc.asyncProperty(schedules(subject), (run) => Promise.resolve(holds(run)));
    return called(() =>
      isAsync
        ? fc.assert(later, settings)
        : fc.assert(fc.property(schedules(subject), holds), settings),
    );
  };
}

const CAMPAIGN = `campaign start ${FEW} --store store`;

const entryPoints: Readonly<Record<string, EntryPoint>> = {
  run: command('run --no-html'),
  'run --runs': command(`run ${FEW}`),
  search: command(`search ${FEW}`),
  simulate: simulated,
  campaign: command(CAMPAIGN),
  'run --regressions': withFile('run --no-html'),
  'run --runs --regressions': withFile(`run ${FEW}`),
  'search --regressions': withFile(`search ${FEW}`),
  'campaign --regressions': withFile(CAMPAIGN, 'kept/test'),
  'async property': property(true),
  property: property(false),
};

/** These repeat a single seed or batch, and do not mention it. */
const SILENT = ['run --runs', 'campaign'];

export const entryNames = Object.keys(entryPoints);

export async function expectCell(row: Row, name: string, root: string): Promise<void> {
  const [right, wrong] = row.exceptions?.[name] ?? row.outcomes;
  for (const [which, expected] of Object.entries({ right, wrong })) {
    const { outcome, text = '' } = await inFolder(mkdtempSync(join(root, `${which}-`)), () => {
      writeScenario(row.scenario, row.files(which === 'right'));
      return (entryPoints[name] as EntryPoint)(row);
    });
    expect(outcome, `the ${which} program: ${text}`).toBe(expected);
    if (outcome === 'failed') expect(text).toContain(row.invariant);
    const mustTell = outcome === 'inconclusive' || !SILENT.includes(name);
    if (which === row.says[0] && mustTell) expect(text).toMatch(row.says[1]);
  }
}

const properties = (outcomes: Outcomes) => ({ property: outcomes, 'async property': outcomes });

const interest = (rate: number): string =>
  `Array.from({ length: 384 }, (_, i) => [1000 * ${rate} ** i, Math.tanh(i / 70)]).join()`;

export const rows: Readonly<Record<string, Row>> = {
  "Schism's Math differs in the last digit": {
    scenario: {
      programs: { bank: { run: './bank.cjs' } },
      always: './rules.mjs',
      duration: '1s',
    },
    files: (isRight) => ({
      'bank.cjs': `require('schism/observe').observe({ sums: ${interest(isRight ? 1.01 : 1.02)} });
        setInterval(() => {}, 500);`,
      'rules.mjs': `export const always = {
        interest: ({ bank }) => bank.every((it) => !it.sums || it.sums === ${interest(1.01)}),
      };`,
    }),
    invariant: 'always/interest',
    outcomes: ['passed', 'failed'],
    exceptions: properties(['inconclusive', 'failed']),
    says: ['right', /host_details/],
  },
};

/** The simulated Node.js ignores the assignment. */
export const DIFFERS = 'global.Promise = class extends Promise { static own() {} }; Promise.own();';

/** It starts the real `node`, so it is an outside test. */
export const crashRow: Row = {
  scenario: { programs: { app: { run: './app.cjs' } }, duration: '1s' },
  files: (isRight) => ({
    'app.cjs': `setTimeout(() => { ${isRight ? DIFFERS : 'null.a;'} }, 100);
      setInterval(() => {}, 500);`,
  }),
  invariant: 'programs/no-uncaught-error',
  outcomes: ['inconclusive', 'failed'],
  exceptions: { property: ['failed', 'failed'] },
  says: ['right', /only in the simulated Node|cannot check that the real node/],
};
