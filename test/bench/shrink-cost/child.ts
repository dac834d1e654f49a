/**
 * Plays a scenario to its violation with the sources of the working directory, then shrinks and
 * reports it. The arguments are the path that the scenario counts as, its text, a folder for the
 * files, and the pipe that starts `perf`.
 */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type * as Registry from '../../../sim/load/registry/index.ts';
import type * as Run from '../../../sim/load/run/index.ts';
import type * as Pipeline from '../../../sim/pipeline/index.ts';
import type * as Play from '../../../sim/play/index.ts';
import type * as Report from '../../../sim/report/index.ts';
import type * as Shrink from '../../../sim/shrink/index.ts';
import type * as Io from '../../../sim/support/io/index.ts';

const [file = '', text = '', folder = '', control = ''] = process.argv.slice(2);
const load = (name: string): Promise<unknown> => import(resolve('sim', name, 'index.ts'));
const { catalogue } = (await load('load/registry')) as typeof Registry;
const { openScenario } = (await load('load/run')) as typeof Run;
const { failureIn, save } = (await load('pipeline')) as typeof Pipeline;
const { recordWholeRun } = (await load('play')) as typeof Play;
const { minimize } = (await load('shrink')) as typeof Shrink;
const { causeText, shrinkText } = (await load('report')) as typeof Report;
const { plainStyle } = (await load('support/io')) as typeof Io;

const opened = await openScenario(text, file, catalogue);
if (!opened.ok) throw new Error(opened.problems.map(({ message }) => message).join('\n'));
const recording = recordWholeRun(opened.open, String(opened.open.scenario.seed));
const failure = recording && (await failureIn(recording.trace));
if (failure === null) throw new Error('the stated timeline no longer fails');

writeFileSync(control, 'enable\n');
const style = plainStyle();
const shortest = await minimize(failure, {});
const saved = save(shortest, opened.open, { name: 'shrunk', out: `${folder}/` }, style);
const result = {
  found: `${failure.violation.invariant} in ${failure.steps.length} events`,
  left: `${saved.faults?.after} faults, ${saved.kept?.trace.events.length} events`,
  told: saved.told?.shrunk.steps.length,
  report: causeText(saved, style) + shrinkText(saved, style),
};
console.log(JSON.stringify(result));

export type Result = typeof result;
