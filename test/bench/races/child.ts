/** One default search, by the checkout in the current folder. Prints an `Outcome`. */
import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type * as Pipeline from '../../../sim/pipeline/index.ts';
import type * as Meter from '../../linux/meter.ts';
import type * as Servers from '../../linux/servers.ts';
import type { Budget, Outcome } from './simulated.ts';

const load = (path: string): Promise<unknown> => import(pathToFileURL(path).href);
const { opened } = (await load('test/linux/servers.ts')) as typeof Servers;
const { search, searchVerdict } = (await load('sim/pipeline/index.ts')) as typeof Pipeline;
const { processorSeconds } = (await load('test/linux/meter.ts')) as typeof Meter;

const [scenario, budget = ''] = process.argv.slice(2);
const { seed, runs = Infinity, seconds = Infinity } = JSON.parse(budget) as Budget;
// The scenario's paths are relative to this folder, whichever checkout opens it.
const name = relative('scenarios/servers', fileURLToPath(new URL('races', import.meta.url)));
const began = processorSeconds();
const spent = () => processorSeconds() - began;
const target = { subject: await opened(name, scenario), seed };
const isOutOfTime = () => seconds < Infinity && spent() > seconds;
const totals = await search(target, { runs, isOutOfTime });
const violation = totals.found?.violation;
const reasons = violation ? [] : searchVerdict(target, { totals, saved: null }).reasons;
const outcome: Outcome = {
  runs: totals.runs,
  seconds: spent(),
  failure: violation
    ? (/^always\/no-(\w+)$/.exec(violation.invariant)?.[1] ?? violation.message)
    : reasons.length > 0
      ? `inconclusive: ${JSON.stringify(reasons)}`
      : null,
};
process.stdout.write(JSON.stringify(outcome), () => process.exit());
