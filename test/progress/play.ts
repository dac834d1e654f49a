/** Plays a cell of the table, and reads what a user is told about its check. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run, runPrefix, timed, World, type Tally } from '../../sim/engine/index.ts';
import { tallyRun } from '../../sim/evidence/index.ts';
import { runsByCheck, untestedIn } from '../../sim/evidence/outcomes.ts';
import { progressWarnings } from '../../sim/evidence/progress.ts';
import { PROGRESS } from '../../sim/progress/monitors/core-progress.ts';
import { catalogueFor } from '../../sim/load/registry/index.ts';
import { changed, subjectOf, type Subject } from '../../sim/load/run/subject.ts';
import { searchFor } from '../../sim/pipeline/target.ts';
import { setting } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { catalogueWith, type Flaw } from './broken.ts';
import type { Row } from './rows.ts';

const SEED = '1';
const folder = temporaryFolder();
let modules = 0;

export async function subjectFor(id: string, row: Row, flaw: Flaw, keys: object): Promise<Subject> {
  const { scenario, source, ignored } = row;
  const name = `./own${modules++}.mjs`;
  if (source !== undefined) writeFileSync(join(folder, name), source);
  const text = JSON.stringify({
    cluster_config: { nodes: 4 },
    ...(!id.startsWith('eventually/') && { invariants: [id] }),
    ...(source !== undefined && { options: { flaw } }),
    ...scenario,
    ...keys,
  }).replaceAll('./own.mjs', name);
  const file = join(folder, 'test.yaml');
  const known = catalogueWith(scenario.protocol, flaw, ignored);
  const whole = subjectOf(text, file, await catalogueFor(text, file, known));
  if (id.startsWith('eventually/')) return whole;
  const others = whole.prepare(SEED).world.invariants.filter((one) => one.id !== id);
  const skip = [...(whole.scenario.skip ?? []), ...others.map((one) => one.id)];
  // A search would add that one itself.
  return changed(whole, setting({ skip: id === PROGRESS ? skip : [...skip, PROGRESS] }));
}

/** `violates ID`, the codes of the warnings about progress, `undecided` or `passes`. */
export function toldByRun(id: string, subject: Subject): string {
  const { world: config, prefix, limits } = subject.prepare(SEED);
  const world = new World(config, timed);
  const failure = runPrefix(world, prefix);
  if (world.violation === null && failure !== null) throw new Error(failure.reason);
  if (world.violation === null) run(world, limits);
  const violation = world.violation ?? world.finish();
  if (violation !== null) return `violates ${violation.invariant}`;
  const tally = tallyRun(subject, world);
  // If every run reaches that limit, it is the reason of the whole test.
  if (tally.cut === 1 && world.unjudged.includes(id)) {
    return 'undecided at max_events';
  }
  return codesIn(tally) || (world.unjudged.includes(id) ? 'undecided' : 'passes');
}

/** The same for some runs that each end in a check. */
export function toldBySearch(id: string, subject: Subject, runs: number): string {
  const search = searchFor({ subject, seed: SEED, strategy: 'stalls', isPickedStrategy: true });
  const { found, tally = {} } = explore(search, { runs });
  if (found !== null) return `violates ${found.violation.invariant}`;
  const isOpen = untestedIn(tally).includes(id) && !(id in runsByCheck(tally, 'decided'));
  return codesIn(tally) || (isOpen ? 'undecided' : 'passes');
}

function codesIn(tally: Tally): string {
  // It only compares numbers of runs, and these searches are short.
  const codes = progressWarnings(tally).map(({ code }) => code);
  return [...new Set(codes)].filter((code) => code !== 'progress-left-open').join(' ');
}
