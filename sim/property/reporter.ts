/** What fast-check says of a failed property: seed, path, scenario, replay line; and a trace. */
import { existsSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { plainStyle } from '../io/index.ts';
import { stemOf, writeKept, type Kept, type Place } from '../pipeline/index.ts';
import { causeText, keptText, shrinkText } from '../report/index.ts';
import { GeneratedScenario } from './generated.ts';
import { describeSchedule, Schedule } from './schedule.ts';

/**
 * For the last argument of `fc.assert`: `{ seed: 1, reporter }`. When the property fails it leaves
 * the scenario (with the steps as its `schedule:`) and the trace of the counterexample in the
 * folder `out`, and throws an Error that has fast-check's own report, the cause, the scenario,
 * and the command that replays the trace.
 */
export function reporter<T>(details: fc.RunDetails<T>): void {
  report(details, 'out');
}

/** The same into another folder: `{ seed: 1, reporter: reportingTo('traces') }`. */
export function reportingTo(folder: string): <T>(details: fc.RunDetails<T>) => void {
  return (details) => report(details, folder);
}

function report<T>(details: fc.RunDetails<T>, folder: string): void {
  if (!details.failed) return;
  const message = fc.defaultReportMessage(details) ?? 'Property failed';
  const values: unknown[] = Array.isArray(details.counterexample) ? details.counterexample : [];
  const run = values.find((one) => one instanceof Schedule || one instanceof GeneratedScenario);
  const text = run === undefined ? '' : runText(run, folder, details.seed);
  const { errorInstance: cause } = details;
  throw new Error(`${message}${text}`, cause === undefined ? {} : { cause });
}

/** Saves the run, and returns its report. */
function runText(run: Schedule | GeneratedScenario, folder: string, seed: number): string {
  const saved = run instanceof Schedule ? describeSchedule(run) : null;
  const kept = run instanceof Schedule ? saved?.kept : run.keep();
  if (kept === null || kept === undefined) return '';
  const notes: string[] = [];
  const style = plainStyle(notes);
  const { file, catalogue } = run.subject;
  const place = freePlace(`${file.replace(/\.ya?ml$/, '')}-${seed}`, folder, kept);
  const paths = writeKept({ ...kept, catalogue }, place, style);
  return [
    '\n',
    saved === null ? '' : `${causeText(saved, style)}${saved.shrunk ? shrinkText(saved) : ''}`,
    'The scenario of the counterexample:',
    `${kept.text.trimEnd().replaceAll(/^/gm, '  ')}\n`,
    paths === null ? notes.join('') : keptText(paths, style),
  ]
    .join('\n')
    .trimEnd();
}

/** `lock-1`, or `lock-1-2` where another test with this seed has left another run. */
function freePlace(wanted: string, folder: string, { bytes }: Kept): Place {
  for (let n = 1; ; n++) {
    const place = { name: n === 1 ? wanted : `${wanted}-${n}`, out: `${folder}/` };
    const trace = `${stemOf(place)}.msgpack`;
    if (!existsSync(trace) || readFileSync(trace).equals(bytes)) return place;
  }
}
