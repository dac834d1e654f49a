/** Tells the failing run of a property once, saves it, and says how to repeat it. */
import { existsSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { isSimulatorBug } from '../../engine/index.ts';
import { maskSecrets, plainStyle, table } from '../../support/io/index.ts';
import {
  artifactsOf,
  firstWrongStep,
  stemOf,
  writeArtifacts,
  writeSaved,
  acceptAllText,
} from '../../pipeline/index.ts';
import type { Place, Recording } from '../../pipeline/index.ts';
import { causeText, formatStory, keptText, rareNeeds, rareText } from '../../report/index.ts';
import { firstWrongStepText, shrinkText } from '../../report/index.ts';
import { withStory } from '../../trace/index.ts';
import { GeneratedScenario } from './generated.ts';
import { InconclusiveError } from './evidence.ts';
import { blamedIn, runContextOf } from './holds.ts';
import { keepRegression } from './regressions.ts';
import { describeSchedule, Schedule } from './schedule.ts';

type Run = Schedule | GeneratedScenario;

interface Told {
  /** Begins with the violation, if there is one. */
  readonly run: string;
  readonly files: string;
}

/** Throws for a failed property. It returns if no argument of the predicate is a run. */
export function throwCounterexample<T>(details: fc.RunDetails<T>, folder: string): void {
  if (isSimulatorBug(details.errorInstance)) throw details.errorInstance;
  const { errorInstance: cause, seed } = details;
  if (cause instanceof InconclusiveError) throw cause;
  const values: unknown[] = Array.isArray(details.counterexample) ? details.counterexample : [];
  const value = values.find((one) => one instanceof Schedule || one instanceof GeneratedScenario);
  if (value === undefined) return;
  keepRegression(value);
  const run = blamedIn(value);
  const place = (kept: Recording) => freePlace(run, seed, folder, kept);
  const told = run instanceof Schedule ? scheduleText(run, place) : scenarioText(run, place);
  const said = messageOf(details);
  // `toHold` has the whole run in its message, and test runners print the cause of an error.
  const addsNothing = said === RETURNED_FALSE || said === runContextOf(run).matcherMessage;
  const own = said === RETURNED_FALSE ? 'The property returned false' : said.split('\n')[0];
  const others = values.filter((one) => one !== value).map((one) => fc.stringify(one));
  const rows = [
    ...(others.length === 0 ? [] : [['With', others.join(', ')] as const]),
    ['Reproduce', `${optionsText(run, details)} in the options of fc.assert`] as const,
  ];
  const message = [
    addsNothing && run.violation !== null ? '' : `${own}\n\n`,
    `${told.run}\n${table(rows)}${told.files}`,
    details.verbose === fc.VerbosityLevel.None ? '' : `\n${fc.defaultReportMessage(details)}`,
  ];
  throw new Error(maskSecrets(message.join('').trimEnd()), addsNothing ? {} : { cause });
}

const RETURNED_FALSE = 'Property failed by returning false';

function messageOf<T>(details: fc.RunDetails<T>): string {
  const { errorInstance: cause } = details;
  if (cause instanceof Error) return cause.message;
  // If the property returns false, early versions of fast-check 3 have only this text.
  const { error } = details as { readonly error?: unknown };
  return cause === undefined && typeof error === 'string' ? error : fc.stringify(cause);
}

/** Following the rest of a schedule's path would run Schism's shrinker again. */
function optionsText<T>(run: Run, { seed, counterexamplePath }: fc.RunDetails<T>): string {
  const path = run instanceof Schedule ? counterexamplePath?.split(':')[0] : counterexamplePath;
  return `{ seed: ${seed}, path: "${path}", endOnFailure: true }`;
}

function scheduleText(run: Schedule, place: (kept: Recording) => Place): Told {
  const saved = describeSchedule(run);
  // The first line of a schedule's text has the seed of its world, which is of no use here.
  const steps = () => `${run.toString().replace(/^.*\n/, '')}\n`;
  if (saved === null) return { run: steps(), files: '' };
  const notes: string[] = [];
  const style = plainStyle(notes);
  const cause = causeText(saved, style);
  if (saved.kept === null) return { run: `${cause}\n${steps()}`, files: '' };
  const paths = writeSaved(saved, run.subject, place(saved.kept), style);
  const files = paths === null ? notes.join('') : keptText(paths, style);
  return {
    run: `${cause}${saved.shrunk ? shrinkText(saved) : ''}${acceptAllText([saved])}`,
    files,
  };
}

/** The scenario is the value that fast-check has generated, so it is shown with its story. */
function scenarioText(run: GeneratedScenario, place: (kept: Recording) => Place): Told {
  const head = run.violation === null ? '' : `${run.violation.message}\n\n`;
  const scenario = `${head}${run.toString().replaceAll(/^/gm, '  ')}\n`;
  const kept = run.keep();
  if (kept === null) return { run: scenario, files: '' };
  const notes: string[] = [];
  const style = plainStyle(notes);
  const artifacts = artifactsOf(kept, run.subject);
  const { storyData } = artifacts;
  const paths = writeArtifacts(artifacts, place(kept), style);
  const story = storyData === null ? '' : `\n${formatStory(storyData, style)}`;
  const files = paths === null ? notes.join('') : keptText(paths, style);
  const step = firstWrongStep(kept.trace, run.subject, runContextOf(run).written);
  const note = step === null ? '' : `\n${firstWrongStepText(step)}`;
  return { run: `${scenario}${rareText(rareNeeds(kept.trace))}${story}${note}`, files };
}

/** Returns `lock-1`, or `lock-1-2` if another test has saved a different run under that name. */
function freePlace({ subject }: Run, seed: number, folder: string, { bytes }: Recording): Place {
  const wanted = `${subject.file.replace(/\.ya?ml$/, '')}-${seed}`;
  for (let n = 1; ; n++) {
    const place = { name: n === 1 ? wanted : `${wanted}-${n}`, out: `${folder}/` };
    const trace = `${stemOf(place)}.msgpack`;
    if (!existsSync(trace)) return place;
    // Only the file has the story.
    if (Buffer.compare(withStory(readFileSync(trace), null), withStory(bytes, null)) === 0)
      return place;
  }
}
