// A passing property of the protocol and the number of values that the arguments give.
import * as fc from 'fast-check';
import { schedules, subject } from 'schism/property';

const [protocol = 'raft', values] = process.argv.slice(2);
const cluster = subject({
  protocol,
  cluster_config: { nodes: 3 },
  ...(protocol !== 'raft' && { workload: { clients: 2, operations: { kind: 'map', keys: 3 } } }),
});
const property = fc.asyncProperty(schedules(cluster), async (run) => run.holds());
await fc.assert(property, { seed: 1, numRuns: Number(values) });
