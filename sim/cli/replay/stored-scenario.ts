/** Says that a replay runs the trace's own copy of the scenario, where that may surprise. */
import { editedBeside, editedSource, flagsText } from '../../pipeline/index.ts';
import { noteText, quoted, table } from '../../support/io/index.ts';
import { printable } from '../../support/values/index.ts';
import type { Trace } from '../../trace/index.ts';
import type { Session } from '../terminal/index.ts';

/** Says nothing unless a scenario file was edited, or `mutants` has an entry. */
export function noteStoredScenario(
  path: string,
  trace: Trace,
  mutants: readonly string[],
  session: Session,
): void {
  const { io, call } = session;
  const source = editedSource(trace);
  const edited = source ?? editedBeside(path, trace);
  if (edited === null && mutants.length === 0) return;
  const bugs = mutants.length === 0 ? '' : `, with mutants: [${mutants.join(', ')}]`;
  const rest =
    edited === null
      ? 'To test an edit of the scenario, use the "Reproduce" line of the failure.'
      : `It ignores your edit of ${edited}. To test that, run this with any flags that you used:`;
  const text = `A replay runs the scenario that is stored in the trace${bugs}. ${rest}`;
  io.note(noteText(printable(text), session));
  if (edited === null) return;
  const by = source === null ? undefined : trace.footer?.savedBy;
  const command = by?.command === 'search' ? 'search' : 'run';
  const line = `${call} ${command} ${quoted(edited)}${flagsText({ seed: by?.seed })}`;
  io.note(table([['Test edit', printable(line)]]));
}
