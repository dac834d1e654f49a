// node scenarios.mjs VALUES: a passing property over generated scenarios.
import * as fc from 'fast-check';
import { plugin, scenarios } from 'schism/property';

const property = fc.asyncProperty(scenarios({ base: { protocol: 'raft' } }), async (run) =>
  run.holds(),
);
await fc.assert(property, { seed: 1, numRuns: Number(process.argv[2]), plugins: [plugin()] });
