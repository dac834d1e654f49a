/** Users copy examples, and a model of their own replaces the default's `kill` and `break`. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { databaseExample } from '../../sim/cli/init/database.ts';
import { programsExample } from '../../sim/cli/init/programs.ts';
import { isFaultModel } from '../../sim/scenario/fault-model.ts';
import { runnerNamed } from '../../sim/support/test-runner/index.ts';
import { blocks } from './blocks.ts';

/** For each reason, the files whose examples may lack one of the two kinds. */
const exceptions: Readonly<Record<string, readonly string[]>> = {
  'it shows a race that needs no fault': ['docs/test-your-lock.md'],
  'it has only the faults of one known failure, or shows the remedy under them': [
    'scenarios/servers/etcd-lock*.yaml',
    'scenarios/servers/etcd-no-fsync.yaml',
    'scenarios/servers/etcd-serializable.yaml',
    'scenarios/servers/etcd.yaml',
    'scenarios/servers/jetstream*.yaml',
    'scenarios/servers/mariadb*.yaml',
    'scenarios/servers/mongodb*.yaml',
    'scenarios/servers/sentinel*.yaml',
    'scenarios/sync-engines/pouchdb.yaml',
    'scenarios/sync-engines/socket-io.yaml',
  ],
  'its library has known bugs after a kill': ['docs/test-your-database.md'],
  'the findings and figures for that server come from this model': ['scenarios/servers/*/*.yaml'],
  'its one program has no connection to break': ['docs/machine.md'],
  'it has no clients, and checks only restarts': ['scenarios/servers/zookeeper.yaml'],
};

const SCENARIO = /^(?:programs?|compose):/m;
const CALL = /\bsimulate\(\{/;
const OPTION = /\bfaults: (\[[^\]]*\]|\{[^}]*\})/;

function hasBothKinds(model: object | null = null): boolean {
  if (model === null) return true;
  const kinds = Array.isArray(model) ? model : Object.keys(model);
  return kinds.includes('kill') && kinds.includes('break');
}

/** False for a text that tests no programs, and for a timeline or schedule, which shows one run. */
function lacksFaults(text: string): boolean {
  if (CALL.test(text)) return !hasBothKinds(parse(OPTION.exec(text)?.[1] ?? 'null'));
  if (!SCENARIO.test(text)) return false;
  const { faults, allowed_faults: allowed, schedule } = parse(text);
  if (isFaultModel(faults)) return !hasBothKinds(faults);
  const isOneRun = schedule !== undefined || faults?.length > 0;
  return !isOneRun && !hasBothKinds(allowed);
}

function examplesIn(file: string): string[] {
  if (!file.endsWith('.md')) return [readFileSync(file, 'utf8')];
  return ['yaml', 'ts', 'js'].flatMap((language) => blocks(file, language));
}

test.each([
  ['programs: {}', false],
  ['programs: {}\nfaults: [kill, pause]', true],
  ['programs: {}\nfaults: { kill: [db], break: true }', false],
  ['programs: {}\nfaults: [{ at: 1s, pause: db }]', false],
  ['simulate({ programs })', false],
  ["simulate({ programs, faults: ['break'] })", true],
  ["simulate({ programs, faults: ['kill', 'break'] })", false],
])('%j lacks faults: %s', (text, expected) => {
  expect(lacksFaults(text)).toBe(expected);
});

test('the examples for programs allow kill and break', () => {
  const patterns = ['README.md', '{docs,skills}/**/*.md', 'scenarios/**/*.{md,ts,yaml}'];
  const files = globSync(patterns, { exclude: ['**/node_modules', '**/out'] });
  const lacking = files.filter((file) => examplesIn(file).some(lacksFaults));
  const excepted = Object.values(exceptions).flat();
  const exceptedFiles = globSync(excepted);
  expect(lacking.filter((file) => !exceptedFiles.includes(file))).toEqual([]);
  const isNeeded = (pattern: string) => globSync(pattern).some((file) => lacking.includes(file));
  expect(excepted.filter((pattern) => !isNeeded(pattern))).toEqual([]);
});

test('the tests that init writes allow kill and break', () => {
  const files = { ...databaseExample, ...programsExample(runnerNamed('vitest', '.')) };
  const tests = Object.values(files).filter((text) => CALL.test(text) || SCENARIO.test(text));
  expect(tests.map(lacksFaults)).toEqual([false, false]);
});
