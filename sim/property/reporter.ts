/** A fast-check reporter that saves the counterexample's trace and prints how to replay it. */
import { existsSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { plainStyle } from '../io/index.ts';
import {
  stemOf,
  writeArtifacts,
  writeSaved,
  type Recording,
  type Place,
} from '../pipeline/index.ts';
import { causeText, keptText, rareNeeds, rareText, shrinkText } from '../report/index.ts';
import { GeneratedScenario } from './generated.ts';
import { describeSchedule, Schedule } from './schedule.ts';

/**
 * Pass this to `fc.assert`: `{ seed: 1, reporter }`. When the property fails, it saves the
 * counterexample's scenario (with its steps as `schedule:`) and trace in the folder `out`. Then it
 * throws an Error with fast-check's report, the cause, the scenario and the replay command.
 */
export function reporter<T>(details: fc.RunDetails<T>): void {
  report(details, 'out');
}

/** Like `reporter`, with another folder: `{ seed: 1, reporter: reportingTo('traces') }`. */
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
  const paths = saved
    ? writeSaved(saved, run.subject, place, style)
    : writeArtifacts({ ...kept, catalogue }, place, style);
  return [
    '\n',
    saved === null
      ? rareText(rareNeeds(kept.trace))
      : `${causeText(saved, style)}${saved.shrunk ? shrinkText(saved) : ''}`,
    'The scenario of the counterexample:',
    `${kept.text.trimEnd().replaceAll(/^/gm, '  ')}\n`,
    paths === null ? notes.join('') : keptText(paths, style),
  ]
    .join('\n')
    .trimEnd();
}

/** Returns `lock-1`, or `lock-1-2` if another test has saved a different run under that name. */
function freePlace(wanted: string, folder: string, { bytes }: Recording): Place {
  for (let n = 1; ; n++) {
    const place = { name: n === 1 ? wanted : `${wanted}-${n}`, out: `${folder}/` };
    const trace = `${stemOf(place)}.msgpack`;
    if (!existsSync(trace) || readFileSync(trace).equals(bytes)) return place;
  }
}
