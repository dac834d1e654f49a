/** Gives the store of `store.mjs` to each entry point, and reads what the check of a level says. */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Verdict } from '../../../sim/pipeline/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { verdictIn } from '../../pipeline/evidence/verdict-of.ts';
import { asEdn, asJsonLines, asProgramCall, historyOf, type ModelName } from './histories.ts';
import { NOT_FOUND, type Call } from './histories.ts';
import type { Behaviour } from './store.mjs';

/** `gap`: it holds, with a gap that says what it may have lost. */
export type Cell = 'holds' | 'violated' | 'gap' | 'undecided' | 'refused';

export interface Subject {
  readonly model: ModelName;
  readonly behaviour: Behaviour;
  readonly level: string;
}

/** Null if the entry point cannot have the subject. */
type EntryPoint = (subject: Subject) => Promise<Cell> | null;

const folder = temporaryFolder();
/** A client of a workload makes only reads after this many operations. */
const UPDATES = 12;

copyFileSync(fileURLToPath(new URL('store.mjs', import.meta.url)), join(folder, 'store.mjs'));
writeFileSync(
  join(folder, 'module.mjs'),
  `import { answer, createStore } from './store.mjs';
  export const defaultOptions = { behaviour: 'right' };
  export const protocol = {
    name: 'store', durable: [], onMessage: {}, onTimer: {}, observe: () => ({ log: null }),
    start: (_, { behaviour }) => createStore(behaviour),
    onRequest(store, request, effects) {
      const value = answer(store, request.client, request.command, request.sequence > ${UPDATES});
      effects.respond(request, { type: 'ok', value });
    },
  };`,
);
writeFileSync(
  join(folder, 'class.mjs'),
  `import { answer, createStore } from './store.mjs';
  export const defaultOptions = { behaviour: 'right' };
  export default function createNode(host) {
    const store = createStore(host.options.behaviour);
    return {
      receive() {},
      submit: (command, { client, sequence }) =>
        answer(store, client, command, sequence > ${UPDATES}),
      observe: () => ({}),
    };
  }`,
);
writeFileSync(
  join(folder, 'client.mjs'),
  `import { operation } from 'schism/observe';
  for (const { at, input, output } of JSON.parse(process.argv[2])) {
    const answer = output === '${NOT_FOUND}' ? new Response(null, { status: 404 }) : output;
    setTimeout(() => operation(input, () => answer), at);
  }`,
);

function cellOf(code: number | undefined, codes: readonly string[]): Cell {
  const cell = (['holds', 'violated', 'refused', 'undecided'] as const)[code ?? -1];
  if (cell === undefined) throw new Error(`exit code ${code}`);
  if (cell !== 'holds') return cell;
  return codes.includes('history-no-read') ? 'undecided' : cell;
}

async function run(scenario: object, level: string): Promise<Cell> {
  const file = join(folder, 'test.yaml');
  const usual = { name: 'a test', seed: 1, duration: '600ms', consistency_requirement: level };
  writeFileSync(file, JSON.stringify({ ...usual, ...scenario }));
  const { code, out } = await cli(['run', file, '--json', '--no-html', '--no-trace']);
  const { failures = [], warnings = [] }: Partial<Verdict> = JSON.parse(out || '{}').verdict ?? {};
  const other = failures.find(({ invariant }) => !invariant.endsWith(`/${level}`));
  if (other !== undefined) throw new Error(`${other.invariant} is violated`);
  return cellOf(
    code,
    warnings.map((one) => one.code),
  );
}

function withWorkload({ model, level }: Subject, scenario: object): Promise<Cell> | null {
  if (model === 'set') return null;
  const operations = model === 'register' ? { kind: 'map', keys: 2, cas: 0.2, deletes: 0 } : model;
  const final = { from: '400ms', spread: '100ms' };
  const workload = { clients: 2, operations, updates: UPDATES, final_reads: final };
  return run({ cluster_config: { nodes: 1 }, workload, ...scenario }, level);
}

function ofUser(protocol: string): EntryPoint {
  return (subject) =>
    withWorkload(subject, { protocol, options: { behaviour: subject.behaviour } });
}

function ofFile(write: (history: readonly Call[]) => string): EntryPoint {
  return ({ model, behaviour, level }) => {
    const history = historyOf(model, behaviour);
    const quiescentAt = history.findIndex(({ isLate }) => isLate) * 2;
    const initial = model === 'register' ? ['--initial', 'null'] : [];
    const flags = ['--consistency', level, '--quiescent-at', `${quiescentAt}`, ...initial];
    return checkFile(write(history), flags);
  };
}

export async function checkFile(input: string, flags: readonly string[]): Promise<Cell> {
  const { code, out } = await cli(['check', '-', '--json', ...flags], { input });
  const { warnings = [] }: Partial<Verdict> = JSON.parse(out || '{}');
  return cellOf(
    code,
    warnings.map((one) => one.code),
  );
}

/** Each client is a program that makes its calls in turn with the other. */
export function runPrograms(
  history: readonly Call[],
  level: string,
  more: object = {},
): Promise<Cell> {
  const calls = history.map((call, index) => ({ ...call, at: 20 * (index + 1) }));
  const programOf = (name: string): object => ({
    run: './client.mjs',
    args: [JSON.stringify(calls.filter(({ client }) => client === name))],
  });
  const programs = { a: programOf('a'), b: programOf('b') };
  return run({ programs, machine: 'mild', faults: {}, ...more }, level);
}

export const entryPoints = {
  'built-in': (subject) =>
    subject.behaviour === 'right'
      ? withWorkload(subject, { protocol: 'raft', duration: '2s' })
      : null,
  module: ofUser('./module.mjs'),
  class: ofUser('./class.mjs'),
  programs: ({ model, behaviour, level }) =>
    runPrograms(historyOf(model, behaviour).map(asProgramCall), level),
  'json-lines': ofFile(asJsonLines),
  edn: ofFile(asEdn),
} satisfies Record<string, EntryPoint>;

/** The violation of a right store whose failed swaps answer with this expression, if any. */
export async function violationOfSwaps(answer: string): Promise<string | null> {
  const name = `swaps-${answer.replaceAll(/\W/g, '')}.mjs`;
  const source = readFileSync(join(folder, 'module.mjs'), 'utf8');
  const changed = `value: value?.swapped === false ? ${answer} : value }`;
  writeFileSync(join(folder, name), source.replace('value }', changed));
  const workload = { clients: 3, limit: UPDATES, operations: { kind: 'register', cas: 0.5 } };
  const scenario = {
    protocol: `./${name}`,
    cluster_config: { nodes: 1 },
    workload,
    consistency_requirement: 'linearizable',
  };
  const { failures } = await verdictIn(folder, scenario);
  return failures[0]?.message ?? null;
}
