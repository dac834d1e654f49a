/** How fast Raft is searched as a user's module, beside the built-in one. */
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { BATCH, exploreBatch, type Search } from '../../sim/search/index.ts';

/** The two searches take turns, so that a change in the machine's load affects both. */
const TURNS = 20;

interface Measured {
  readonly search: Search;
  events: number;
  processorUs: number;
}

async function opened(protocol: string): Promise<Measured> {
  const text = JSON.stringify({ protocol, cluster_config: { nodes: 3 }, workload: { clients: 2 } });
  const result = await openScenario(text, 'test/bench/own-module.yaml', catalogue);
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  const search = searchOf(result.open, { seed: '1' });
  return { search, events: 0, processorUs: 0 };
}

function rateOf({ events, processorUs }: Measured): number {
  return Math.round((1e6 * events) / processorUs);
}

export async function ownModuleBench(): Promise<object> {
  const builtIn = await opened('raft');
  const own = await opened('./raft-module.ts');
  // V8 compiles the shared code again once it has seen both, so both warm up twice.
  for (const { search } of [builtIn, own, builtIn, own]) exploreBatch(search, 0, BATCH);
  for (let turn = 0; turn < TURNS; turn++) {
    for (const measured of turn % 2 === 0 ? [own, builtIn] : [builtIn, own]) {
      const before = process.cpuUsage();
      measured.events += exploreBatch(measured.search, 0, BATCH / 4).events;
      const { user, system } = process.cpuUsage(before);
      measured.processorUs += user + system;
    }
  }
  if (own.events !== builtIn.events) throw new Error('the two searches made different runs');
  return {
    'built in': rateOf(builtIn),
    'as a module': rateOf(own),
    ratio: Number((rateOf(own) / rateOf(builtIn)).toFixed(2)),
  };
}
