/** One Paxos with three bugs, under the built command, plain fast-check and Spin. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { BUILT, costOf, type Cost } from '../process.ts';
import { figure, type Row } from '../table.ts';
import { hasSpin, spin, type Model } from './spin.ts';

const BUGS = [1, 2, 3];

interface Flags {
  readonly seed?: string;
  readonly against?: string;
}

export function peersBench({ seed = '1,2,3,4,5', against }: Flags): object {
  const folder = mkdtempSync(join(tmpdir(), 'schism-peers-'));
  try {
    const goals = [3, 5].flatMap((nodes) =>
      besideFastCheck(nodes, seed.split(','), folder, against),
    );
    return { spin: hasSpin() ? besideSpin(folder) : 'skipped: install spin and gcc', goals };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The tools take turns, so that the load of the machine affects both alike. */
function besideFastCheck(
  nodes: number,
  seeds: readonly string[],
  folder: string,
  against: string | undefined,
): Row[] {
  const script = join(import.meta.dirname, 'paxos-fast-check.mjs');
  const ours: Cost[] = [];
  const theirs: Cost[] = [];
  const other: Cost[] = [];
  for (const bug of BUGS) {
    for (const seed of seeds) {
      const model = { nodes, proposers: nodes, bug };
      const flags = ['--seed', seed, '--jobs', '1'];
      ours.push(search(model, flags, folder));
      if (against !== undefined) other.push(search(model, flags, folder, against));
      theirs.push(costOf([script, String(nodes), String(bug), seed]));
    }
  }
  return [
    {
      what: `${nodes} nodes: CPU time to a bug, in times that of fast-check`,
      measured: meanSeconds(ours) / meanSeconds(theirs),
      goal: { atMost: 3 },
      baseline: `fast-check: ${figure(meanSeconds(theirs))} s`,
    },
    {
      what: `${nodes} nodes: misses in ${ours.length} searches`,
      measured: missesIn(ours),
      goal: { atMost: 0 },
      baseline: `fast-check: ${missesIn(theirs)}`,
    },
    ...(other.length === 0 ? [] : [besideCheckout(nodes, ours, other)]),
  ];
}

function besideCheckout(nodes: number, here: readonly Cost[], there: readonly Cost[]): Row {
  return {
    what: `${nodes} nodes: times as fast as the other checkout`,
    measured: meanSeconds(there) / meanSeconds(here),
    goal: { atLeast: 1 },
    baseline: `${figure(meanSeconds(here))} s here, ${figure(meanSeconds(there))} s there`,
  };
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

function search(
  { nodes, proposers, bug }: Model,
  flags: readonly string[],
  out: string,
  checkout = '.',
): Cost {
  process.env['BUG'] = String(bug);
  process.env['PROPOSERS'] = String(proposers);
  // The module imports the package that it lies in.
  const file = `test/bench/peers/paxos-${nodes}.yaml`;
  const args = [BUILT, 'search', file, '--json', '--out', resolve(out), ...flags];
  const cost = costOf(args, [0, 1], checkout);
  if (cost.out === '') throw new Error(`${BUILT} printed no result; run \`npm run build\` first`);
  return cost;
}

function meanSeconds(costs: readonly Cost[]): number {
  return costs.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / costs.length / 1000;
}

function missesIn(costs: readonly Cost[]): number {
  return costs.filter(({ out }) => (JSON.parse(out) as { found: unknown }).found === null).length;
}
