/** What the audit of a rule adds to a search of Raft. */
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { Audit } from '../../sim/rules/audit.ts';
import { exploreBatch } from '../../sim/search/index.ts';

/** Searches with and without the audit take turns, so that the machine's load affects both. */
const TURNS = 16;
const WARM_UP_TURNS = 4;
const RUNS = 32;

export async function rulesBench(): Promise<object> {
  const text = 'protocol: raft\ncluster_config: { nodes: 3 }\nalways: ./raft-rules.ts';
  const result = await openScenario(text, 'test/bench/rules.yaml', catalogue);
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  const search = searchOf(result.open, { seed: '1' });
  const on = { methods: Object.getOwnPropertyDescriptors(Audit.prototype), us: 0 };
  const off = { methods: { isDue: { value: () => false }, sample: { value: () => {} } }, us: 0 };
  for (let turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
    for (const side of turn % 2 === 0 ? [on, off] : [off, on]) {
      Object.defineProperties(Audit.prototype, side.methods);
      const before = process.cpuUsage();
      exploreBatch(search, 0, RUNS);
      const { user, system } = process.cpuUsage(before);
      if (turn >= 0) side.us += user + system;
    }
  }
  return {
    'audited, ms': Math.round(on.us / 1000),
    'not audited, ms': Math.round(off.us / 1000),
    ratio: Number((on.us / off.us).toFixed(3)),
  };
}
