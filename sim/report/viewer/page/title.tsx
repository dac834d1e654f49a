/** The scenario's name and verdict. During a lesson, only the lesson's title. */
import type { TraceFooter } from '../../../trace/index.ts';
import { membersOf } from '../model/lanes.ts';
import { lesson, source } from './app-state.ts';
import { isNarrating } from './lesson-state.ts';
import type { TracePane } from './pane.ts';

export function nameOfRun({ store }: TracePane): string {
  const { file, text } = store.header.scenario;
  return /^name: *(?![>|])(['"]?)(.+)\1 *$/m.exec(text)?.[2] ?? file;
}

export function Title({ pane }: { pane: TracePane }) {
  const { header, footer } = pane.store;
  // The page may hold only events before the violation.
  const violation = footer?.violation ?? pane.store.violation;
  const { file } = header.scenario;
  const verdict = violation === null ? passText(footer) : `✗ ${violation.invariant}`;
  const playing = lesson.value;
  const minutes = playing?.minutes ?? null;
  return (
    <div class="title">
      {source.value.index !== undefined && <a href={source.value.index}>← all lessons</a>}
      <h1>{playing?.title ?? nameOfRun(pane)}</h1>
      {/* Name and verdict of the scenario would answer the lesson's question. */}
      {isNarrating.value ? (
        <span class="about">{minutes === null ? '' : `${minutes} min`}</span>
      ) : (
        <>
          <span class="about">
            {file} · {header.protocol} · {membersOf(pane.store).length} nodes · seed {header.seed}
          </span>
          <b class={`verdict ${violation === null ? 'good' : 'bad'}`}>{verdict}</b>
        </>
      )}
    </div>
  );
}

/** An invariant that the run did not exercise does not hold: it is untested. */
function passText(footer: TraceFooter | null): string {
  if (footer === null || footer.omitted !== undefined) return '… truncated';
  const untested = footer.verdicts.filter(({ outcome }) => outcome === 'unknown').length;
  if (untested === 0) return '✓ holds';
  const holding = footer.verdicts.length - untested;
  return holding === 0
    ? '○ untested'
    : `✓ ${holding} of ${footer.verdicts.length} hold, ${untested} untested`;
}
