/** The columns of the table: each way to get a verdict, called as a user calls it. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { search, simulate } from 'schism';
import * as property from 'schism/property';
import { expect } from 'vitest';
import { readInputs } from '../../../sim/frontends/action/inputs.ts';
import { reportOf } from '../../../sim/frontends/action/report.ts';
import { testScenarios } from '../../../sim/frontends/action/scenarios.ts';
import { joinedVerdict, type Verdict } from '../../../sim/pipeline/index.ts';
import { isSoak } from '../../helpers/amount.ts';
import {
  called,
  gapsOf,
  inFolder,
  lastJson,
  OUTCOMES,
  schism,
  verdictIn,
  type Result,
} from './results.ts';
import type { Kind, Subject } from './subjects.ts';

/** Options by their names in `sim/pipeline/options.ts`. */
export type Options = Readonly<Record<string, string | number | true | readonly string[]>>;

export interface EntryPoint {
  /** The command, exported function and folder of `sim/frontends` that it stands for. */
  readonly command?: string;
  readonly exported?: string;
  readonly frontend?: string;
  readonly takes: readonly Kind[];
  /** Why it has no cell for any other kind of subject. */
  readonly because: string;
  test(subject: Subject, options: Options): Promise<Result>;
}

const SCENARIO_FILES = {
  takes: ['Raft', 'protocol', 'class', 'program'],
  because: 'it needs a scenario file, and a service or node with one is a program',
} as const;
const MODULES = {
  frontend: 'property',
  takes: ['Raft', 'protocol', 'class'],
  because: '`subject` takes the exports of a module, and cannot load programs',
} as const;

const SEED = 1;
/** Runs that last the scenario's whole duration are long, so few of them are made. */
const WHOLE_RUNS = 2;
/** Generated scenarios are long too. */
const GENERATED_RUNS = 4;

const entryPoints = {
  run: {
    ...SCENARIO_FILES,
    command: 'run',
    test: ({ file }, options) => commandResult(['run', file, '--no-html'], options),
  },
  'run --runs': {
    ...SCENARIO_FILES,
    command: 'run',
    test: ({ file }, options) =>
      commandResult(['run', file], { runs: WHOLE_RUNS, jobs: 1, ...options }),
  },
  search: {
    ...SCENARIO_FILES,
    command: 'search',
    test: ({ file, runs }, options) =>
      commandResult(['search', file], { runs, jobs: 1, ...options }),
  },
  'search()': {
    ...SCENARIO_FILES,
    exported: 'search',
    test: ({ file, runs }, options) => called(() => search(file, { seed: SEED, runs, ...options })),
  },
  simulate: {
    exported: 'simulate',
    frontend: 'simulate',
    takes: ['program'],
    because: 'it takes programs with their client and rules',
    test: ({ simulated, runs }, options) =>
      called(() => simulate({ programs: {}, ...simulated, seed: SEED, runs, ...options })),
  },
  'holds()': {
    ...MODULES,
    exported: 'schedules',
    test: (subject, options) => ofSchedules(subject, options, (run) => run.holds()),
  },
  'holds(id)': {
    ...MODULES,
    exported: 'schedules',
    test: (subject, options) =>
      ofSchedules(subject, options, (run) => subject.invariants?.every((id) => run.holds(id))),
  },
  scenarios: { ...MODULES, exported: 'scenarios', test: ofScenarios },
  campaign: {
    ...SCENARIO_FILES,
    command: 'campaign start',
    frontend: 'campaign',
    test: async (subject, options) => (await campaignOf([subject], options))(subject),
  },
  try: {
    command: 'try',
    frontend: 'try',
    takes: ['service'],
    because: 'it starts a project that serves HTTP, and brings its own client and checks',
    test: ({ runs }, options) =>
      commandResult(['try', '/a', '/b'], { runs, ...options }, 'verdictDetails'),
  },
  'maelstrom test': {
    command: 'maelstrom test',
    takes: ['Maelstrom node'],
    because: "its clients speak Maelstrom's protocol",
    test({ file, runs }, options) {
      const workload = { workload: 'echo', nodeCount: 1, timeLimit: 2, runs };
      return commandResult(['maelstrom', 'test'], { bin: file, ...workload, ...options });
    },
  },
  action: {
    ...SCENARIO_FILES,
    frontend: 'action',
    test: ({ runs }, options) => ofAction({ runs, jobs: 1, ...options }),
  },
} satisfies Record<string, EntryPoint>;

export type EntryName = keyof typeof entryPoints;
export const columns = Object.entries(entryPoints) as [EntryName, EntryPoint][];

/**
 * Whether the table has a cell for this kind at this entry point. A toy protocol goes through every
 * entry point that takes it. They all share its path, so another kind goes only through `search`
 * and the entry points that the toy cannot test.
 */
export function isTested(kind: Kind, name: EntryName): boolean {
  const { takes }: EntryPoint = entryPoints[name];
  if (!takes.includes(kind)) return false;
  return isSoak || kind === 'protocol' || name === 'search' || !takes.includes('protocol');
}

export function resultOf(name: EntryName, subject: Subject, options: Options): Promise<Result> {
  return inFolder(subject.folder, () => entryPoints[name].test(subject, options));
}

export const flagName = (option: string): string =>
  option.replaceAll(/[A-Z]/g, '-$&').toLowerCase();

function flagsOf(options: Options): string[] {
  return Object.entries<Options[string]>({ seed: SEED, ...options }).flatMap(([name, value]) =>
    [value].flat().map((one) => `--${flagName(name)}${one === true ? '' : `=${one}`}`),
  );
}

async function commandResult(words: string[], options: Options, field?: string): Promise<Result> {
  const args = [...words, ...flagsOf(options)];
  const ran = await schism([...args, '--junit', 'junit.xml', '--json']);
  if (OUTCOMES[ran.code] === 'refused') return { outcome: 'refused', text: ran.err };
  const verdict = verdictIn(ran, field);
  const result = { outcome: verdict.outcome, verdict, junit: readFileSync('junit.xml', 'utf8') };
  rmSync('junit.xml');
  if (verdict.outcome === 'failed' || gapsOf(verdict).length === 0) return result;
  const { code, out, err } = await schism(args);
  expect(OUTCOMES[code]).toBe(verdict.outcome);
  return { ...result, text: out + err };
}

async function ofSchedules(
  { scenario, runs }: Subject,
  options: Options,
  predicate: (run: property.Schedule) => boolean | undefined,
): Promise<Result> {
  if (scenario === undefined) throw new Error(MODULES.because);
  const subject = property.subject(scenario, await import(resolve(scenario.protocol)));
  const settings = { seed: SEED, numRuns: runs, plugins: [property.plugin()] };
  return called(() =>
    fc.assert(fc.property(property.schedules(subject, options), predicate), settings),
  );
}

async function ofScenarios(
  { scenario, invariants, runs, generatedRuns = Math.min(runs, GENERATED_RUNS) }: Subject,
  options: Options,
): Promise<Result> {
  if (scenario === undefined) throw new Error(MODULES.because);
  const { protocol } = scenario;
  const clients = 'workload' in scenario ? {} : { clients: 0 };
  const module = await import(resolve(protocol));
  const settings = {
    seed: SEED,
    numRuns: generatedRuns,
    endOnFailure: true,
    reporter: property.reporter,
  };
  return called(() => {
    const any = property.scenarios({
      base: { protocol, ...('skip' in scenario && { skip: scenario.skip as string[] }) },
      module,
      nodes: [3, 3],
      clients,
      faultFreeMs: 6000,
      ...options,
    });
    fc.assert(
      fc.property(any, (run) => invariants?.every((id) => run.holds(id))),
      settings,
    );
  });
}

/** A campaign starts processes, so subjects share one. Returns each subject's part. */
export async function campaignOf(
  subjects: readonly Subject[],
  options: Options,
): Promise<(subject: Subject) => Result> {
  const store = mkdtempSync(join(dirname(subjects[0]?.folder ?? ''), 'store-'));
  const report = join(store, 'junit.xml');
  const runs = subjects.reduce((sum, subject) => sum + subject.runs, 0);
  const flags = flagsOf({ runs, jobs: 1, store, junit: report, json: true, ...options });
  const files = subjects.map(({ file }) => file);
  const { code, out, err } = await schism(['campaign', 'start', ...files, ...flags]);
  const all: { verdict: Verdict; findings: { scenario: string }[] } = lastJson(out);
  expect(all.verdict?.outcome, out + err).toBe(OUTCOMES[code] ?? code);
  const { out: text } = await schism(['campaign', 'report', '--store', store]);
  return ({ folder }) => {
    const isOwn = (file: unknown): boolean =>
      subjects.length === 1 || basename(dirname(String(file))) === basename(folder);
    const { failures, reasons, warnings = [] } = all.verdict;
    const verdict = joinedVerdict([
      {
        failures: failures.filter((_, i) => isOwn(all.findings[i]?.scenario)),
        reasons: reasons.filter(({ data }) => isOwn(data['scenario'])),
        warnings: warnings.filter(({ data }) => isOwn(data['scenario'])),
      },
    ]);
    return { outcome: verdict.outcome, verdict, text, junit: readFileSync(report, 'utf8') };
  };
}

/** test/outside/install/action.outside.ts runs the action as a process, from action.yml. */
async function ofAction(options: Options): Promise<Result> {
  const given: Options = { scenarios: 'test.yaml', seed: SEED, ...options };
  const variables = Object.entries(given).map(([name, value]) => [
    `INPUT_${flagName(name).replaceAll('-', '_').toUpperCase()}`,
    [value].flat().join('\n'),
  ]);
  const inputs = readInputs(Object.fromEntries(variables));
  const results = await testScenarios(inputs, async (args, env) => {
    const { code, out, err } = await schism(args, env);
    return { code, text: out + err };
  });
  const outcome = results.map(({ code }) => OUTCOMES[code]).join();
  return { outcome, text: reportOf(inputs, results) };
}
