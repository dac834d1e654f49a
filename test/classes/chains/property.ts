/** Runs the guide's property on one chain, and prints Schism's report. See README.md. */
import * as fc from 'fast-check';
import { plugin, schedules } from '../../../sim/frontends/property/index.ts';
import { clusterOf, type Chain } from './cluster.ts';

const [chain, mode, values = '200', seed = '1', folder] = process.argv.slice(2);
const anyRun = schedules(clusterOf(chain as Chain, mode === 'lies', folder), { strict: true });
const property = fc.asyncProperty(anyRun, async (run) => run.holds());
await fc.assert(property, { seed: Number(seed), numRuns: Number(values), plugins: [plugin()] });
