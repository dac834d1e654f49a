/** One Raft as a class and as a protocol: runs per processor second, and the time to each bug. */
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openScenario } from '../../../sim/load/run/index.ts';
import { searchOf } from '../../../sim/pipeline/index.ts';
import { runBatch } from '../../../sim/search/index.ts';
import { BUGS, type Bug } from './bugs.ts';

const RUNS = 400;
const MOST_RUNS = 1_000_000;
/** The class gets three times as long. */
const PROTOCOL_SECONDS = 8;

interface Searched {
  readonly runs: number;
  readonly seconds: number;
  readonly found: string | null;
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

async function searched(form: string, bug: Bug, runs: number, most: number): Promise<Searched> {
  const scenario = { protocol: `./as-${form}.ts`, cluster_config: { nodes: 3 }, options: { bug } };
  const result = await openScenario(JSON.stringify(scenario), 'test/bench/class/-', catalogue);
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  const began = processorSeconds();
  const batch = runBatch(searchOf(result.open, { seed: '1' }), 0, runs);
  for (;;) {
    const { done, value } = batch.next(processorSeconds() - began < most);
    if (done !== true) continue;
    const seconds = Number((processorSeconds() - began).toFixed(2));
    return { runs: value.runs, seconds, found: value.found?.violation.invariant ?? null };
  }
}

export async function classBench(): Promise<object> {
  const rows: Record<string, { protocol: Searched; class: Searched }> = {};
  for (const title of ['correct, cold', 'correct, warm']) {
    rows[title] = {
      protocol: await searched('protocol', 'none', RUNS, Infinity),
      class: await searched('class', 'none', RUNS, Infinity),
    };
  }
  for (const bug of BUGS) {
    rows[bug] = {
      protocol: await searched('protocol', bug, MOST_RUNS, PROTOCOL_SECONDS),
      class: await searched('class', bug, MOST_RUNS, 3 * PROTOCOL_SECONDS),
    };
  }
  return rows;
}
