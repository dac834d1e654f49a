/** One default search, bundled with a patched protocol. Arguments: see `searchBundle`. */
import { writeSync } from 'node:fs';
import { searchOf } from '../../../sim/pipeline/index.ts';
import { changed, subject } from '../../../sim/load/run/index.ts';
import { earlyWarningsOf, setting } from '../../../sim/scenario/index.ts';
import { BATCH, exploreBatch } from '../../../sim/search/index.ts';
import * as ledger from './ledger.ts';

/** The benchmark limits processor time, and tests count runs. */
export type Limit = { readonly cpuMs: number } | { readonly runs: number };

export interface Searched {
  /** Null: none was violated. */
  readonly invariant: string | null;
  readonly runs: number;
  readonly cpuMs: number;
}

const [scenario = '', seed = '', given = '', column] = process.argv.slice(2);
const limit = { cpuMs: Infinity, runs: Infinity, ...(JSON.parse(given) as Limit) };
const written = subject(scenario, scenario.includes('/ledger.ts') ? ledger : undefined);
const skip = column === 'harm' ? earlyWarningsOf(written.prepare(seed).entry) : [];
const world = skip.length === 0 ? written : changed(written, setting({ skip }));
const since = process.cpuUsage();
const search = searchOf(world, { seed });

let runs = 0;

// A block of runs takes seconds and cannot be interrupted, so the process ends from within it.
for (let block = 0; ; block++) {
  exploreBatch(search, block * BATCH, (block + 1) * BATCH, (_run, violation) => {
    runs++;
    const { user, system } = process.cpuUsage(since);
    const cpuMs = Math.round((user + system) / 1000);
    if (cpuMs >= limit.cpuMs) end({ invariant: null, runs, cpuMs });
    if (violation !== null) end({ invariant: violation.invariant, runs, cpuMs });
    if (runs >= limit.runs) end({ invariant: null, runs, cpuMs });
    return false;
  });
}

function end(searched: Searched): never {
  writeSync(1, JSON.stringify(searched));
  process.exit(0);
}
