/** Makes regression traces: finds violations of each mutant, shrinks them, keeps the shortest. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { failureOf, searchOf } from '../../sim/pipeline/index.ts';
import { shrinkRequestOf } from '../../sim/shrink/request.ts';
import type { Failure } from '../../sim/play/run.ts';
import { recordAsScenario } from '../../sim/pipeline/save/as-scenario.ts';
import { recordWholeRun, type Recording } from '../../sim/play/play.ts';
import { begin } from '../../sim/play/begin.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { editScenario } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { shrink, storyText, type Shrunk } from '../../sim/shrink/steps/index.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { cases, folderOf, safetyOf, scripted, searched, type Case } from './cases.ts';
import { allTraces, summaryOf } from './traces.ts';

/** How many violations to find per mutant, and the number of search runs for each. */
const STARTS = 6;
const RUNS = 60_000;

interface Best {
  readonly shrunk: Shrunk;
  readonly kept: Recording;
}

function main(args: readonly string[]): void {
  const ids = args.filter((arg) => !arg.startsWith('--'));
  for (const one of cases) {
    const { id, protocol } = one.mutant;
    const isMeant = ids.length === 0 || ids.includes(id) || ids.includes(protocol);
    if (!isMeant) continue;
    if (args.includes('--again')) recordAgain(one);
    else make(one, args);
  }
  for (const [protocol, traces] of allTraces()) {
    for (const [id, trace] of traces) {
      writeFileSync(`${folderOf(protocol)}/${id}.json`, `${JSON.stringify(summaryOf(trace))}\n`);
    }
  }
}

/** Records the same run with this release, so that a replay needs nothing of an older one. */
function recordAgain({ mutant: { id, protocol } }: Case): void {
  const path = `${folderOf(protocol)}/${id}.msgpack`;
  const known = existsSync(path) ? readTrace(readFileSync(path)).trace : null;
  if (known === null) return;
  const { scenario, seed } = known.header;
  const subject = subjectOf(scenario.text, scenario.file, catalogue);
  const bytes = recordWholeRun(subject, seed)?.bytes;
  if (bytes !== undefined && readTrace(bytes).trace?.footer?.hash === known.footer?.hash) {
    writeFileSync(path, bytes);
    return;
  }
  process.stderr.write(`${id}: its scenario now gives another run; record it with --anew\n`);
  process.exitCode = 1;
}

function make(one: Case, args: readonly string[]): void {
  const { id, protocol } = one.mutant;
  let best: Best | null = null;
  const lengths: number[] = [];
  const anew = args.includes('--anew');
  const more = args.includes('--told') ? [] : found(one);
  for (const caught of [...told(one), ...more]) {
    const shrunk = shrink(shrinkRequestOf(caught));
    if (shrunk === null) continue;
    lengths.push(shrunk.steps.length);
    if (best !== null && shrunk.steps.length >= best.shrunk.steps.length) continue;
    const kept = recordAsScenario({ failure: caught, shrunk });
    if (kept !== null) best = { shrunk, kept };
  }
  const path = `${folderOf(protocol)}/${id}.msgpack`;
  const known = existsSync(path) && !anew ? readTrace(readFileSync(path)).trace : null;
  process.stdout.write(`${id}: ${lengths.join(' ')} (kept: ${known?.events.length ?? '-'})\n`);
  if (best === null || best.kept.trace.events.length >= (known?.events.length ?? Infinity)) return;
  mkdirSync(folderOf(protocol), { recursive: true });
  writeFileSync(path, best.kept.bytes);
  process.stdout.write(`${storyText(best.shrunk)}\n`);
}

/** The failure that the mutant's own script produces, if any. */
function told(one: Case): Failure[] {
  const whole = scripted(one);
  if (whole === null) return [];
  const seed = String(whole.scenario.seed);
  const { steps, world } = begin(whole, seed);
  const { violation } = world;
  if (violation === null) return [];
  const text = editScenario(whole.text, [
    { path: ['schedule'], value: undefined },
    { path: ['after_schedule'], value: undefined },
  ]);
  const subject = subjectOf(text, whole.file, whole.catalogue);
  return [{ subject, seed, steps, violation, atEnd: false }];
}

function* found(one: Case): Generator<Failure> {
  const subject = searched(one);
  for (let number = 1; number <= STARTS; number++) {
    const search = searchOf(subject, { seed: `regression ${number}` });
    const { found: hit } = explore(search, { runs: RUNS });
    if (hit === null) return;
    if (safetyOf(one.mutant).includes(hit.violation.invariant)) yield failureOf(subject, hit);
  }
}

main(process.argv.slice(2));
