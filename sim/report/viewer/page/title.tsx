/** The page's heading: the violation and its facts, or else the name of the run or the lesson. */
import { seedText, shownVerdicts } from '../../../trace/index.ts';
import type { TracedViolation, TraceFooter } from '../../../trace/index.ts';
import { go, lesson } from './app-state.ts';
import { isNarrating } from './lesson-state.ts';
import type { TracePane } from './pane.ts';
import { linesOf } from './story-state.ts';

/** A longer text, such as a server's crash report, is closed at first. */
const MOST_LINES = 6;

export function nameOfRun(pane: TracePane): string {
  const { text } = pane.store.header.scenario;
  return /^name: *(?![>|])(['"]?)(.+)\1 *$/m.exec(text)?.[2] ?? fileOf(pane);
}

/** A test has no scenario file, so this is the test's own file, or else that of the trace. */
function fileOf({ name, store: { header, footer } }: TracePane): string {
  const { file, text } = header.scenario;
  const { command = '', source } = footer?.savedBy ?? {};
  if (source !== undefined || !['test', 'property'].includes(command)) return file;
  return /^test:\n(?: .*\n)*? +file: (.+)/m.exec(text)?.[1] ?? name;
}

/** Where the run comes from. During a lesson, its bug would answer the question. */
export function Origin({ pane }: { pane: TracePane }) {
  const { header, footer } = pane.store;
  const bug = header.mutants.length > 0 ? ` with the bug ${header.mutants.join(', ')}` : '';
  const parts = [fileOf(pane), header.protocol + bug, seedText({ header, footer })];
  return <span class="origin">{!isNarrating.value && parts.join(' · ')}</span>;
}

export function Title({ pane }: { pane: TracePane }) {
  const { footer } = pane.store;
  // The page may hold only events before the violation.
  const violation = footer?.violation ?? pane.store.violation;
  const playing = lesson.value;
  const isViolated = violation !== null && violation.event <= pane.horizon.value;
  const message = isViolated ? violation.message : '';
  const [sentence = ''] = playing === null ? message.split(/(?<=\.) (?=[A-Z])|\n/, 1) : [];
  const warning = linesOf(pane)?.find(({ isWarning }) => isWarning);
  return (
    <div class="title">
      {/* The verdict would answer the lesson's question. */}
      {!isNarrating.value && (
        <p class={`verdict ${violation === null ? 'good' : 'bad'}`}>
          {violation === null ? passText(footer) : `✗ ${violation.invariant}`}
        </p>
      )}
      <h1>{playing?.title ?? (sentence || nameOfRun(pane))}</h1>
      {message !== sentence && <p>{message.slice(sentence.length).trim()}</p>}
      {isViolated && !isNarrating.value && (
        <ul class="facts" aria-label="facts in conflict">
          {violation.facts.map((fact, i) => fact.text !== message && <Fact key={i} {...fact} />)}
        </ul>
      )}
      {footer?.story?.needs?.map((text) => (
        <p key={text} class="quiet">
          {text}
        </p>
      ))}
      {warning && (
        <button type="button" class="warn-banner" onClick={() => go(warning.event ?? 0)}>
          {[warning.text, ...warning.details].join('\n')}
        </button>
      )}
    </div>
  );
}

function Fact({ text, node, event }: TracedViolation['facts'][number]) {
  const { length } = text.split('\n');
  const named = node === undefined || text.includes(node) ? text : `${node}: ${text}`;
  return (
    <li>
      {length > MOST_LINES ? (
        <details>
          <summary>
            {length} lines of details{node && ` from ${node}`}
          </summary>
          <code>{text}</code>
        </details>
      ) : (
        <button
          type="button"
          class="link"
          disabled={event === undefined}
          onClick={() => go(event ?? 0)}
        >
          <span class="bad">▶</span> {named}
        </button>
      )}
    </li>
  );
}

/** An invariant that the run did not exercise does not hold: it is untested. */
function passText(footer: TraceFooter | null): string {
  if (footer === null || footer.omitted !== undefined) return '… truncated';
  const untested = shownVerdicts(footer).filter(({ outcome }) => outcome === 'unknown').length;
  if (untested === 0) return '✓ holds';
  const holding = footer.verdicts.length - untested;
  return holding === 0
    ? '○ untested'
    : `✓ ${holding} of ${footer.verdicts.length} hold, ${untested} untested`;
}
