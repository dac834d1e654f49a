/** One Paxos with three bugs, under the built command, plain fast-check and Spin. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BUILT, costOf, type Cost } from '../process.ts';
import { figure, type Row } from '../table.ts';
import { hasSpin, spin, type Model } from './spin.ts';

const BUGS = [1, 2, 3];

export function peersBench({ seed = '1,2,3,4,5' }: { readonly seed?: string }): object {
  const folder = mkdtempSync(join(tmpdir(), 'schism-peers-'));
  try {
    const goals = [3, 5].flatMap((nodes) => besideFastCheck(nodes, seed.split(','), folder));
    return { spin: hasSpin() ? besideSpin(folder) : 'skipped: install spin and gcc', goals };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The tools take turns, so that the load of the machine affects both alike. */
function besideFastCheck(nodes: number, seeds: readonly string[], folder: string): Row[] {
  const script = join(import.meta.dirname, 'paxos-fast-check.mjs');
  const ours: Cost[] = [];
  const theirs: Cost[] = [];
  for (const bug of BUGS) {
    for (const seed of seeds) {
      ours.push(search({ nodes, proposers: nodes, bug }, ['--seed', seed, '--jobs', '1'], folder));
      theirs.push(costOf([script, String(nodes), String(bug), seed]));
    }
  }
  return [
    {
      what: `${nodes} nodes: CPU time to a bug, in times that of fast-check`,
      measured: meanSeconds(ours) / meanSeconds(theirs),
      goal: { atMost: 3 },
      baseline: `fast-check: ${figure(meanSeconds(theirs))} s`,
      limit: 'the start, the shrinker and the report take about half of the time',
    },
    {
      what: `${nodes} nodes: misses in ${ours.length} searches`,
      measured: missesIn(ours),
      goal: { atMost: 0 },
      baseline: `fast-check: ${missesIn(theirs)}`,
    },
  ];
}

function besideSpin(folder: string): object {
  const bugs = BUGS.map((bug) => ({ bug, ...spin({ nodes: 3, proposers: 3, bug }, 1, folder) }));
  const exhaustive = [3, 4].map((nodes) => {
    const model = { nodes, proposers: 2, bug: 0 };
    const flags = ['--strategy', 'exhaustive', '--bounds', 'crashes=0,requests=0,epochs=9'];
    const ours = search(model, flags, folder);
    const { distinct } = JSON.parse(ours.out) as { readonly distinct: number };
    const { states, cpuMs } = spin(model, 0, folder);
    if (distinct !== states) {
      throw new Error(`on ${nodes} nodes, Spin counts ${states} states and Schism ${distinct}`);
    }
    return { nodes, states, schismCpuMs: ours.cpuMs, spinCpuMs: cpuMs };
  });
  return { bugs, exhaustive };
}

function search({ nodes, proposers, bug }: Model, flags: readonly string[], out: string): Cost {
  process.env['BUG'] = String(bug);
  process.env['PROPOSERS'] = String(proposers);
  const file = join(import.meta.dirname, `paxos-${nodes}.yaml`);
  const cost = costOf([BUILT, 'search', file, '--json', '--out', out, ...flags], [0, 1]);
  if (cost.out === '') throw new Error(`${BUILT} printed no result; run \`npm run build\` first`);
  return cost;
}

function meanSeconds(costs: readonly Cost[]): number {
  return costs.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / costs.length / 1000;
}

function missesIn(costs: readonly Cost[]): number {
  return costs.filter(({ out }) => (JSON.parse(out) as { found: unknown }).found === null).length;
}
