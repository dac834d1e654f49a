/** What a newcomer runs in a fresh clone, in processor time beside a clone of another checkout. */
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { readmeProperty } from '../../readme/blocks.ts';
import { BUILT } from '../process.ts';
import { figure, median, type Row } from '../table.ts';

interface Flags {
  readonly against?: string;
  /** Names of jobs, with commas. */
  readonly only?: string;
  /** How often each job is measured. */
  readonly runs?: string;
  /** A folder that keeps the clones, so that a later call needs no install. */
  readonly out?: string;
}

interface Clone {
  readonly source: string;
  readonly folder: string;
}

interface Job {
  readonly command: string;
  readonly exitCode?: number;
  /** How many times as fast this checkout should be. */
  readonly goal: number;
  /** Runs before each measurement, and is not counted. */
  readonly prepare?: (clone: Clone) => void;
  /** A cold job has no rounds that fill the caches. */
  readonly isCold?: true;
}

const sim = (args: string): string => `npm run sim -- ${args}`;
const FIRST = sim('scenarios/split-brain.yaml');
const PEERS = `node ${BUILT} search test/bench/peers/paxos-3.yaml --seed 1 --jobs 1`;
/** The second start completes the code cache. */
const WARM_UPS = 2;

const install: Job = {
  command: `npm install --cache .cache/npm && ${FIRST}`,
  goal: 1.5,
  prepare({ source, folder }) {
    rmSync(folder, { recursive: true, force: true });
    execFileSync('git', ['clone', '--quiet', source, folder], { stdio: 'ignore' });
  },
  isCold: true,
};

const jobs: Readonly<Record<string, Job>> = {
  install,
  raft: { command: FIRST, goal: 1.2 },
  'multi-paxos': { command: sim('scenarios/paxos/snapshot-catch-up.yaml'), goal: 1.2 },
  pbft: { command: sim('scenarios/pbft/silent-primary.yaml'), goal: 1.2 },
  replay: { command: sim('replay traces/raft/commit-old-term.msgpack'), goal: 1 },
  property: {
    command: 'node property.mjs',
    exitCode: 1,
    goal: 1,
    prepare({ folder }) {
      writeFileSync(join(folder, 'property.mjs'), readmeProperty());
    },
  },
  peers: {
    command: `for bug in 1 2 3; do BUG=$bug PROPOSERS=3 ${PEERS}; test $? = 1 || exit 2; done`,
    goal: 1,
  },
  edit: {
    command: FIRST,
    goal: 1.15,
    prepare: ({ folder }) => appendFileSync(join(folder, 'protocols/raft/rules.ts'), '// Edit.\n'),
    isCold: true,
  },
};

export function firstCommandBench({ against, only, runs = '5', out }: Flags): { goals: Row[] } {
  if (against === undefined) throw new Error('name another checkout with --against DIR');
  const names = only?.split(',') ?? Object.keys(jobs);
  if (!names.every((name) => name in jobs)) {
    throw new Error(`--only takes these jobs: ${Object.keys(jobs).join(', ')}`);
  }
  const store = resolve(out ?? mkdtempSync(join(tmpdir(), 'schism-bench-first-')));
  const here = { source: resolve('.'), folder: join(store, 'here') };
  const there = { source: resolve(against), folder: join(store, 'there') };
  try {
    for (const clone of [here, there]) {
      if (names[0] !== 'install' && !existsSync(clone.folder)) secondsOf(install, clone);
    }
    return { goals: names.map((name) => rowOf(name, here, there, Number(runs))) };
  } finally {
    if (out === undefined) rmSync(store, { recursive: true });
  }
}

/** The clones take turns, so that the load of the machine affects both alike. */
function rowOf(name: string, here: Clone, there: Clone, runs: number): Row {
  const job = jobs[name] as Job;
  const ours: number[] = [];
  const theirs: number[] = [];
  for (let round = job.isCold ? 0 : -WARM_UPS; round < runs; round++) {
    const other = secondsOf(job, there);
    const own = secondsOf(job, here);
    if (round < 0) continue;
    console.error(`${name}: ${figure(own)} s here, ${figure(other)} s there`);
    theirs.push(other);
    ours.push(own);
  }
  return {
    what: `${name}: times as fast`,
    measured: median(ours.map((own, i) => (theirs[i] as number) / own)),
    goal: { atLeast: job.goal },
    baseline: `${figure(median(ours))} s here, ${figure(median(theirs))} s there`,
  };
}

function secondsOf({ command, exitCode = 0, prepare }: Job, clone: Clone): number {
  prepare?.(clone);
  // A saved failure would be replayed first.
  rmSync(join(clone.folder, 'out'), { recursive: true, force: true });
  const meter = join(import.meta.dirname, 'descendants.py');
  const { status, output, error } = spawnSync('python3', [meter, command], {
    cwd: clone.folder,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    // Reading certificates would triple each start of Node. The install may need them.
    env: { ...process.env, ...(command !== install.command && { NODE_EXTRA_CA_CERTS: undefined }) },
  });
  if (error !== undefined) throw error;
  const [, , err, seconds] = output.map(String);
  if (status !== exitCode) throw new Error(`${command} ended with ${status}\n${err}`);
  return Number(seconds);
}
