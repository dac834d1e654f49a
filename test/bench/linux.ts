/** Linux executables as Maelstrom nodes, beside the same nodes in real time. */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { NodeCache } from '../../sim/programs/linux/node-cache.ts';
import { find } from '../../sim/pipeline/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { processorSeconds, steppers } from '../linux/meter.ts';
import { linuxAgainst } from './linux-against.ts';
import { BUILT, costOf } from './process.ts';
import { figure, type Row } from './table.ts';

const [RUNS, REAL_SECONDS] = [8, 5];
const ORDINARY = { node_count: 3, rate: 10, time_limit: '20s' };
const CHALLENGE_3D = {
  node_count: 25,
  rate: 100,
  time_limit: '20s',
  latency: 100,
  topology: 'tree4',
};

/** With the cost of ending the idle machines. */
function settledSeconds(): number {
  NodeCache.emptyAll();
  return processorSeconds();
}

/** The first search of a test executes its first run twice. Later ones do not. */
async function opened(bin: string, settings: object) {
  const text = JSON.stringify({ maelstrom: { bin, workload: 'broadcast', ...settings } });
  const result = await openScenario(text, 'bench.yaml', catalogue);
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  return async (seed: number, runs: number) => {
    const [before, steppersBefore] = [settledSeconds(), steppers().seconds()];
    const target = {
      file: bin,
      subject: result.open,
      seed: String(seed),
      hasConsecutiveSeeds: true,
    };
    let [virtual, events] = [0, 0];
    const holds = ({ now, counters }: { now: number; counters: { events: number } }) => {
      [virtual, events] = [now / 1e6, counters.events];
      return true;
    };
    const { shortest } = await find(target, { runs, probes: [{ id: 'end', title: 'end', holds }] });
    if (shortest) throw new Error(`${bin} fails`);
    const seconds = settledSeconds() - before;
    const inSteppers = (steppers().seconds() - steppersBefore) / seconds;
    return { seconds, rate: (runs * virtual) / seconds, virtual, events, inSteppers };
  };
}

/** The processor seconds of three real nodes and their router, for each second of the same load. */
async function inRealTime(bin: string): Promise<number> {
  const ids = ['n0', 'n1', 'n2'];
  const before = settledSeconds();
  const nodes = ids.map(() => spawn(bin, { stdio: ['pipe', 'pipe', 'ignore'] }));
  const route = (line: string) =>
    nodes[ids.indexOf(JSON.parse(line).dest)]?.stdin.write(`${line}\n`);
  const ask = (dest: string, body: object) =>
    route(JSON.stringify({ src: 'c1', dest, body: { ...body, msg_id: 1 } }));
  for (const { stdout } of nodes) createInterface(stdout).on('line', route);
  for (const id of ids) ask(id, { type: 'init', node_id: id, node_ids: ids });
  await sleep(500);
  for (const id of ids)
    ask(id, { type: 'topology', topology: { n0: ['n1', 'n2'], n1: ['n0'], n2: ['n0'] } });
  for (let i = 0; i < REAL_SECONDS * ORDINARY.rate; i++) {
    await sleep(1000 / ORDINARY.rate);
    ask(ids[i % 3] as string, i % 2 === 0 ? { type: 'broadcast', message: i } : { type: 'read' });
  }
  const ticks = nodes.flatMap(({ pid }) =>
    readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ').slice(11, 13),
  );
  for (const node of nodes) node.kill('SIGKILL');
  return (
    (ticks.reduce((sum, one) => sum + Number(one) / 100, 0) + settledSeconds() - before) /
    REAL_SECONDS
  );
}

async function rateOf(name: string, bin: string) {
  const search = await opened(bin, ORDINARY);
  const [first, later] = [await search(1, 1), await search(8, RUNS)];
  const row: Row = {
    what: `virtual seconds per processor second, three nodes, ${name}`,
    measured: later.rate,
    goal: { atLeast: 50 },
    baseline: `in real time 1 a second, with ${figure(await inRealTime(bin))} processor seconds`,
    limit: 'each system call is a signal and two switches between processes',
  };
  return { row, details: { first, later } };
}

function firstVerdict(bin: string): Row {
  const main = existsSync(BUILT) ? [BUILT] : ['scripts/sim.mjs'];
  const flags = '-w broadcast --node-count 3 --time-limit 20 --rate 10 --seed 1'.split(' ');
  const { wallMs, cpuMs } = costOf([...main, 'maelstrom', 'test', '--bin', bin, ...flags]);
  const baseline = `the driver alone uses ${figure(cpuMs / 1000)} processor seconds`;
  return {
    what: `seconds to the first verdict (${main[0]})`,
    measured: wallMs / 1000,
    goal: { atMost: 2 },
    baseline,
  };
}

/** `only`: the path of another broadcast node, of which only the rate is measured. */
export async function linuxBench({
  only,
  against,
}: {
  readonly against?: string | undefined;
  readonly only?: string | undefined;
}): Promise<object> {
  if (against !== undefined) return linuxAgainst(against, only);
  steppers();
  if (only !== undefined) {
    const { row, details } = await rateOf(only, resolve(only));
    return { ...details, goals: [row] };
  }
  const folder = mkdtempSync(join(tmpdir(), 'schism-bench-'));
  try {
    const go = join(folder, 'node');
    execFileSync('go', ['build', '-o', go, 'test/linux/nodes/broadcast/main.go']);
    const { row, details } = await rateOf('Go', go);
    const search = await opened(go, CHALLENGE_3D);
    const challenge = { first: await search(1, 1), later: await search(2, 1) };
    const large: Row = {
      what: 'processor seconds for the 25 Go nodes of challenge 3d, executed twice',
      measured: challenge.first.seconds,
      goal: { atMost: 10 },
      baseline: `35 s in real time; a later run takes ${figure(challenge.later.seconds)}`,
      limit: 'each system call is a signal and two switches between processes',
    };
    return { ...details, challenge, goals: [row, large, firstVerdict(go)] };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
