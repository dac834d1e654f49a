/** The client history: each operation is a bar from invocation to response, in virtual time. */
import { milliseconds, valueText } from '../../../../trace/index.ts';
import type { Mark, Operation } from '../../model/run-summary.ts';
import { appliedAt } from '../../model/applied.ts';
import { go } from '../app-state.ts';
import type { TracePane } from '../pane.ts';
import { Step } from '../step-link.tsx';

/** How many operations around the step are listed. */
const LISTED = 60;

export function ClientsPanel({ pane }: { pane: TracePane }) {
  void pane.scanned.value;
  const { operations, marks } = pane.store.summary;
  const scripted = marks.filter(({ kind }) => kind === 'request');
  if (operations.length + scripted.length > 0) {
    return (
      <>
        {operations.length > 0 && <Operations pane={pane} />}
        {scripted.length > 0 && <Scripted pane={pane} requests={scripted} />}
      </>
    );
  }
  return (
    <p class="quiet">
      {pane.store.header.protocol === 'programs'
        ? 'This run has no simulated clients. What its programs send is under "all events".'
        : 'This run has no client operations.'}
    </p>
  );
}

/** The first of the entries that are listed around a step. */
function firstListed(entries: readonly { readonly index: number }[], step: number): number {
  const at = entries.findIndex(({ index }) => index > step);
  const middle = at < 0 ? entries.length : at;
  return Math.max(0, Math.min(middle - LISTED / 2, entries.length - LISTED));
}

function Scripted({ pane, requests }: { pane: TracePane; requests: readonly Mark[] }) {
  const from = firstListed(requests, pane.step.value);
  const shown = requests.slice(from, from + LISTED);
  return (
    <div>
      <p>
        Scripted requests {from + 1} to {from + shown.length} of {requests.length}. No client waits
        for their answers, so they have no bars.
      </p>
      <ul>
        {shown.map(({ index, at }) => (
          <li key={index}>
            <Step pane={pane} index={index} /> <span class="quiet">{milliseconds(at)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Operations({ pane }: { pane: TracePane }) {
  const { operations } = pane.store.summary;
  const from = firstListed(operations, pane.step.value);
  const shown = operations.slice(from, from + LISTED);
  const first = shown[0]?.at ?? 0;
  const last = Math.max(first + 1, ...shown.map(({ end, at: begun }) => end?.at ?? begun));
  const place = (time: number) => `${((time - first) / (last - first)) * 100}%`;
  return (
    <div>
      <p>
        Operations {from + 1} to {from + shown.length} of {operations.length}. A tick marks where a
        node first applied the operation. It should lie between the invocation and the response.
      </p>
      <ul class="history">
        {shown.map((operation) => (
          <li key={`${operation.client} ${operation.sequence}`}>
            <button type="button" class="link" onClick={() => go(operation.index)}>
              {pane.store.header.clients[operation.client]} #{operation.sequence}{' '}
              {commandText(operation)}
            </button>
            <span class="result"> {resultText(operation)}</span>
            {inConflict(pane, operation) && <b class="mark"> ▶ in the violation</b>}
            <span class="track">
              <span
                class={`bar ${operation.end?.type ?? 'open'}`}
                style={{
                  left: place(operation.at),
                  right: `calc(100% - ${place(operation.end?.at ?? last)})`,
                }}
              />
              <Applied pane={pane} operation={operation} place={place} />
              <span class="now" style={{ left: place(nowOf(pane, first, last)) }} />
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Applied(given: {
  pane: TracePane;
  operation: Operation;
  place: (time: number) => string;
}) {
  const { pane, operation, place } = given;
  const index = appliedAt(pane.store, operation);
  if (index === null) return null;
  const at = pane.store.columns.at[index] ?? 0;
  const title = `applied in step ${index}, ${milliseconds(at)}`;
  return (
    <button
      type="button"
      class="point"
      title={title}
      aria-label={title}
      style={{ left: place(at) }}
      onClick={() => go(index)}
    />
  );
}

/** Whether the violation's facts name this operation. */
function inConflict({ store }: TracePane, { index, end }: Operation): boolean {
  const named = store.violation?.facts ?? [];
  return named.some(({ event }) => event === index || (end !== null && event === end.index));
}

function nowOf(pane: TracePane, first: number, last: number): number {
  const at = pane.store.columns.at[Math.max(0, pane.step.value)] ?? 0;
  return Math.max(first, Math.min(last, at));
}

function commandText({ command }: Operation): string {
  const { type, ...fields } = command;
  return `${String(type)} ${Object.values(fields).map(String).join(' ')}`;
}

function resultText({ end }: Operation): string {
  if (end === null) return '… no response';
  if (end.type === 'ok') return `→ ${valueText(end.value, 30)}`;
  return `${end.type === 'fail' ? '✕ failed' : '? unknown'}: ${String(end.value)}`;
}
