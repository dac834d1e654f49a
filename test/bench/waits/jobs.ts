/** The commands that the benchmark times, and the project in which they run. */
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BUILT } from '../process.ts';
import { writeClasses } from './classes.ts';

export interface Job {
  /** `--only` takes it. */
  readonly name: string;
  readonly what: string;
  /** The arguments of Node, in the project's folder. */
  readonly args: readonly string[];
  /** How many times as fast as the other checkout it should be. */
  readonly goal: number;
  /** The default is processor time. */
  readonly inRealTime?: true;
  /** A job that is run first, for its files or for the caches that it fills. */
  readonly after?: Job;
  readonly pairs: number;
  /** The exit code. Default: 0. */
  readonly code?: number;
}

const SCHISM = join('node_modules/schism', BUILT);
const SEARCH_RUNS = 300;
const NODES = { raft: 3, 'multi-paxos': 3, pbft: 4 };
const MAELSTROM = 'maelstrom test --bin nodes/raft.ts --nemesis partition --seed 1 --jobs 1';
const MUTANT = 'mutants --protocol raft --only quorum-half --jobs 1';
const MODULE = `import { paperRules, raft } from 'schism/protocols/raft';
export const protocol = raft(paperRules);`;

export const LONG_TRACE = 'out/long-1.msgpack';

export const LONG_RUN: Job = {
  name: 'run',
  what: 'run of 300 s',
  args: [SCHISM, 'run', 'long.yaml'],
  goal: 2,
  pairs: 5,
};

/** A command at one size and at ten times that, as the jobs `NAME` and `NAME-10`. */
function sized(
  name: string,
  size: number,
  unit: string,
  line: (size: number) => string,
  code = 0,
): Job[] {
  return [1, 10].map((times) => ({
    name: times === 1 ? name : `${name}-${times}`,
    what: `${name}, ${times * size} ${unit}`,
    args: line(times * size).split(' '),
    goal: 1,
    pairs: 3,
    code,
  }));
}

const RECORDINGS = sized('record', 3, 's', (s) => `${SCHISM} raft-${s}s.yaml --out ${s}.msgpack`);

/** A command that reads the whole trace of a run of 3 s, and of one of 30 s. */
function onTrace(name: string, line: (trace: string) => string): Job[] {
  const jobs = sized(name, 3, 's', (seconds) => `${SCHISM} ${line(`${seconds}.msgpack`)}`);
  return jobs.map((job, i) => ({ ...job, after: RECORDINGS[i] as Job }));
}

/** Runs the properties of `NAME.json`, after a short one that fills the caches of code. */
function classJob(name: string, what: string, goal: number): Job {
  const job = { name, what, goal, pairs: 1 };
  return {
    ...job,
    args: ['class-property.mjs', `${name}.json`],
    after: { ...job, args: ['long-property.mjs', './consensus/node.ts', '50'] },
  };
}

export const JOBS: readonly Job[] = [
  LONG_RUN,
  {
    name: 'replay',
    what: 'replay of that run',
    args: [SCHISM, 'replay', LONG_TRACE],
    goal: 2,
    after: LONG_RUN,
    pairs: 3,
  },
  {
    name: 'property',
    what: "the guide's passing property of a class, in real time",
    args: ['property.mjs'],
    goal: 1.5,
    inRealTime: true,
    pairs: 3,
  },
  classJob('guide', "the guide's passing test of a class", 1.8),
  classJob('pbft-class', 'that of a PBFT class with lies', 1.5),
  classJob('async-class', 'that of an async Raft with an enum and a package', 1.5),
  {
    name: 'long-class',
    what: 'a property of 2,000 values of a class, in real time',
    args: ['long-property.mjs', './consensus/node.ts', '2000'],
    goal: 2.7,
    inRealTime: true,
    pairs: 1,
  },
  {
    name: 'long-raft',
    what: 'a property of 10,000 values of the built-in Raft, in real time',
    args: ['long-property.mjs', 'raft', '10000'],
    goal: 1.4,
    inRealTime: true,
    pairs: 1,
  },
  {
    name: 'first',
    what: "the README's first command",
    args: [SCHISM, 'split-brain.yaml'],
    goal: 1,
    pairs: 21,
  },
  ...[...Object.keys(NODES), 'module'].map((name) => ({
    name,
    what: `search of ${name}, ${SEARCH_RUNS} runs`,
    args: [SCHISM, 'search', `${name}.yaml`, '--runs', String(SEARCH_RUNS), '--jobs', '1'],
    goal: 1,
    pairs: 3,
  })),
  ...sized('scenarios', 10, 'values', (values) => `scenarios.mjs ${values}`),
  ...sized('try', 20, 'runs', (runs) => `${SCHISM} try /visits --seed 1 --runs ${runs}`),
  ...sized('maelstrom', 10, 's', (seconds) => `${SCHISM} ${MAELSTROM} --time-limit ${seconds}`),
  ...sized('wasm', 100, 'runs', (runs) => `${SCHISM} search wasm.yaml --jobs 1 --runs ${runs}`),
  ...sized('doctor', 3, 's', (seconds) => `${SCHISM} doctor raft-${seconds}s.yaml`, 1),
  ...sized('advise', 1, 'runs', (runs) => `${SCHISM} advise needs.yaml --simulate --runs ${runs}`),
  ...sized('mutants', 1, 'seeds', (seeds) => `${SCHISM} ${MUTANT} --seeds ${seeds}`),
  ...RECORDINGS,
  ...onTrace('explain', (trace) => `explain ${trace}`),
  ...onTrace('info', (trace) => `trace info ${trace}`),
  ...onTrace('diff', (trace) => `trace diff ${trace} ${trace}`),
  ...onTrace('export', (trace) => `trace export ${trace} --out ${trace}.txt`),
  ...['list', 'validate raft.yaml', 'schema', 'completion bash', 'init project'].map((line) => ({
    name: line.split(' ')[0] as string,
    what: line,
    args: [SCHISM, ...line.split(' ')],
    goal: 1,
    pairs: 5,
  })),
];

/** The files come from this checkout, so that both sides get the same. */
export function writeProject(folder: string, checkout: string): void {
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(checkout, join(folder, 'node_modules/schism'));
  for (const name of ['fast-check', 'immer', 'ioredis'])
    symlinkSync(join(checkout, 'node_modules', name), join(folder, 'node_modules', name));
  cpSync('test/maelstrom/nodes', join(folder, 'nodes'), { recursive: true });
  cpSync('scenarios/compiled/backup.wasm', join(folder, 'backup.wasm'));
  cpSync('scenarios/specification/consensus.yaml', join(folder, 'needs.yaml'));
  writeFileSync(join(folder, 'package.json'), '{ "scripts": { "start": "node service.cjs" } }');
  writeFileSync(join(folder, '.env'), 'REDIS_URL=redis://localhost:6379');
  cpSync('test/examples/consensus', join(folder, 'consensus'), { recursive: true });
  cpSync('scenarios/split-brain.yaml', join(folder, 'split-brain.yaml'));
  for (const name of [
    'property.mjs',
    'class-property.mjs',
    'long-property.mjs',
    'scenarios.mjs',
    'service.cjs',
  ])
    cpSync(join(import.meta.dirname, name), join(folder, name));
  const write = (name: string, protocol: string, nodes: number, more: object = {}): void => {
    const scenario = { protocol, cluster_config: { nodes }, workload: { clients: 2 }, seed: 1 };
    writeFileSync(join(folder, `${name}.yaml`), JSON.stringify({ ...scenario, ...more }));
  };
  const workload = { clients: 2, operations: 'register' };
  write('wasm', './backup.wasm', 3, { workload, options: { mended: true } });
  for (const duration of ['3s', '30s']) write(`raft-${duration}`, 'raft', 3, { duration });
  write('long', 'raft', 3, { duration: '300s' });
  for (const [protocol, nodes] of Object.entries(NODES)) write(protocol, protocol, nodes);
  writeFileSync(join(folder, 'module.mjs'), MODULE);
  write('module', './module.mjs', 3);
  writeClasses(folder);
}
