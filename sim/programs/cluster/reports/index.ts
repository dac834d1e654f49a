/** `observe` and `operation` for programs in any language, as printed lines. */
import { ModuleError } from '../../../engine/index.ts';
import type { Note, Operations, Outputs } from '../../machine/index.ts';
import { EXIT, OBSERVED, SWALLOWED, WORKER_ERROR } from '../../node/index.ts';
import { descriptionOf, descriptionsIn, isDescription } from './description.ts';
import { checkServer, withReport } from './raft-state.ts';
import { BadReport, hasReport, isPlainlyReport, scan, type Fields } from './scan.ts';

/** What a process has reported so far. Absent until it prints a report. Replaced, never changed. */
export interface Reporter {
  /** The start of a report whose end it has not written yet. */
  readonly rest: string;
  /** By the JSON of the program's id, the id of the note that began an open operation. */
  readonly open: Readonly<Record<string, number>>;
  readonly begun: number;
  /** The stack of the uncaught error that has ended a worker of `cluster` in its last tick. */
  readonly workerError?: string;
  /** The stack of the first uncaught error that a handler has received in its last tick. */
  readonly swallowed?: string;
}

interface Reporting {
  readonly shown: Fields;
  readonly operations: Operations;
  reporter?: Reporter;
}

type Tick = Pick<Outputs, 'said' | 'notes' | 'shown'>;

/** The outputs of a tick, with its reports as observations and notes. Throws a `ModuleError`. */
export function readReports(state: Reporting, outputs: Outputs, node: string): Tick {
  if (outputs.stderr === '' && state.reporter === undefined && !outputs.said.some(isPlainlyReport))
    return outputs;
  try {
    return read(state, outputs);
  } catch (error) {
    if (!(error instanceof BadReport)) throw error;
    // The message of a crash may have cut a report short. The crash is what matters.
    if (outputs.end !== null && outputs.end.code !== 0) return outputs;
    throw new ModuleError(node, 'reading its report', error.message);
  }
}

function read(state: Reporting, outputs: Outputs): Tick {
  const { reporter = { rest: '', open: {}, begun: state.operations.version } } = state;
  const { reports: onStderr, rest } = scan(reporter.rest + outputs.stderr);
  const onStdout = outputs.said.filter(
    (line) => isPlainlyReport(line) && !outputs.stderr.includes(line),
  );
  const reports = [...onStderr, ...onStdout.flatMap((line) => scan(`${line}\n`).reports)];
  if (reports.length === 0 && rest === '' && state.reporter === undefined) return outputs;
  const next = { rest, open: { ...reporter.open }, begun: reporter.begun };
  const notes = [...outputs.notes];
  let shown = outputs.shown && { ...state.shown, ...outputs.shown };
  let last: string | null = null;
  const errors: { workerError?: string; swallowed?: string } = {};
  for (const { fields, text } of reports) {
    if ('operation' in fields) notes.push(noteOf(fields, next, text));
    else if (isDescription(fields)) descriptionOf(fields, text);
    else if (OBSERVED in fields)
      shown = { ...(shown ?? state.shown), ...(fields[OBSERVED] as Fields) };
    else if (WORKER_ERROR in fields) errors.workerError = fields[WORKER_ERROR] as string;
    else if (SWALLOWED in fields) errors.swallowed ??= fields[SWALLOWED] as string;
    else if (!(EXIT in fields))
      [shown, last] = [withReport(shown ?? state.shown, fields, text), text];
  }
  if (shown !== null && last !== null) checkServer(shown, last);
  state.reporter = Object.freeze({ ...next, ...errors });
  const isRead = (line: string) =>
    hasReport(line) && (outputs.stderr.includes(line) || isPlainlyReport(line));
  // A story takes the descriptions from the log.
  const said = outputs.said.filter((line) => !isRead(line) || descriptionsIn(line).length > 0);
  return { said, notes, shown: shown && Object.freeze(shown) };
}

const OPERATION_FIELDS = ['operation', 'input', 'outcome', 'output', 'noData', 'isMissing'];
const OPERATION_EXAMPLE =
  'Begin with {"operation":1,"input":{"type":"read","key":"x"}}, and end with ' +
  '{"operation":1,"outcome":"ok","output":7}';

function noteOf(
  fields: Fields,
  reporter: { begun: number; readonly open: Record<string, number> },
  text: string,
): Note {
  const { operation, input = null, outcome = null, output = null, noData } = fields;
  const bad = (problem: string) => new BadReport(`${problem}. ${OPERATION_EXAMPLE}`, text);
  const unknown = Object.keys(fields).find((name) => !OPERATION_FIELDS.includes(name));
  if (unknown !== undefined) throw bad(`an operation has no field ${unknown}`);
  if (typeof operation !== 'number' && typeof operation !== 'string') {
    throw bad('operation is not a number or a string that identifies it');
  }
  const key = JSON.stringify(operation);
  const id = reporter.open[key];
  if ((input === null) === (outcome === null)) throw bad('expected either input or outcome');
  if (input !== null) {
    if (typeof (input as Fields)['type'] !== 'string') throw bad('input has no type');
    if (id !== undefined) throw bad(`operation ${key} is still open`);
    // The ids of `operation()` are positive.
    reporter.open[key] = -++reporter.begun;
    return { id: -reporter.begun, input, outcome: 'info', output: null };
  }
  if (outcome !== 'ok' && outcome !== 'fail' && outcome !== 'info') {
    throw bad('outcome is not "ok", "fail" or "info"');
  }
  if (id === undefined) throw bad(`operation ${key} is not open`);
  delete reporter.open[key];
  const note: Note = { id, input: null, outcome, output };
  if (typeof noData === 'string') return { ...note, noData };
  return fields['isMissing'] === true ? { ...note, isMissing: true } : note;
}
