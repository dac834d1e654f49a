/** The event at the cursor: its payload, its state changes, its cause and its effects. */
import { exactJson, exactText } from '../../../../engine/index.ts';
import { milliseconds, dropReasonText, type TraceEvent } from '../../../../trace/index.ts';
import { sentBy } from '../../model/arrows.ts';
import { ownPayload } from '../../model/own-terms.ts';
import { Changes } from './changes.tsx';
import { describeEvent } from '../../model/describe-event.ts';
import { canFork, dropThis } from '../fork-state.ts';
import { isNarrating } from '../lesson-state.ts';
import type { TracePane } from '../pane.ts';
import { Step } from '../step-link.tsx';

export function StepPanel({ pane }: { pane: TracePane }) {
  const { event } = pane;
  if (event === null) return <p class="quiet">The run has not started.</p>;
  const { glyph, text, tone } = describeEvent(pane.store, event);
  const { from, kind, logs = [] } = event;
  const payload = ownPayload(event.payload);
  const canBeLost = kind === 'message' || kind === 'request' || kind === 'response';
  return (
    <div>
      <h2 class={`what ${tone}`}>
        <span aria-hidden="true">{glyph}</span> {text}
      </h2>
      <Origin pane={pane} event={event} />
      {canBeLost && from !== undefined && !isNarrating.value && canFork(pane) && (
        <p>
          <button type="button" onClick={() => dropThis(pane)}>
            What if it had been lost?
          </button>
        </p>
      )}
      <h3>What it changed</h3>
      <Changes pane={pane} />
      {!isNarrating.value && <EffectList pane={pane} event={event} />}
      {!isNarrating.value && <SentTogether pane={pane} event={event} />}
      {logs.map(({ node, event: log }, i) => (
        <p key={i}>
          {node < 0 ? 'The network' : pane.nameOf(node)} logs <code>{log.event}</code>{' '}
          <span class="quiet">{log.context === undefined ? '' : exactText(log.context)}</span>
        </p>
      ))}
      {payload !== undefined && payload !== null && (
        <>
          <h3>Payload, {JSON.stringify(payload).length} bytes as JSON</h3>
          <pre tabIndex={0}>{exactJson(payload, 1)}</pre>
        </>
      )}
    </div>
  );
}

/** When the event happened, and which event caused it. */
function Origin({ pane, event }: { pane: TracePane; event: TraceEvent }) {
  const { at, cause, from, actor, lost } = event;
  const isHeld = cause !== undefined && cause >= pane.store.first;
  const sentAt = isHeld ? pane.store.event(cause).at : undefined;
  const verb = from === undefined ? 'scheduled' : 'sent';
  return (
    <p class="quiet">
      {milliseconds(at)}
      {actor < 0 ? '' : ` at ${pane.nameOf(actor)}`}
      {lost === true ? ', which is down: it is lost' : ''}
      {cause !== undefined && sentAt !== undefined && (
        <>
          , {milliseconds(at - sentAt)} after it was {verb} in <Step pane={pane} index={cause} />
        </>
      )}
    </p>
  );
}

/** The messages that the event sent, with their fate, and the timers and writes that it started. */
function EffectList({ pane, event }: { pane: TracePane; event: TraceEvent }) {
  const effects = pane.effects.value;
  const sent = sentBy(pane.store, effects, event.index);
  const arrived = new Set(sent.map(({ toEvent }) => toEvent));
  const others = [...effects.of(event.index)].filter((index) => !arrived.has(index));
  if (sent.length + others.length === 0) return null;
  return (
    <>
      <h3>What it led to</h3>
      <ul>
        {sent.map((arrow, i) => (
          <li key={i}>
            {arrow.toEvent === null ? (
              `${arrow.type} to ${pane.nameOf(arrow.to)}, `
            ) : (
              <Step pane={pane} index={arrow.toEvent} />
            )}
            {arrow.fate === 'dropped' && <b class="bad">✕ lost: {ruleOf(event, arrow.to)}</b>}
            {arrow.fate === 'open' && <span class="quiet">in flight when the run ended</span>}
            {arrow.fate === 'lost' && <b class="bad"> ✕ the node is down</b>}
            {arrow.sort === 'twin' && ' (a duplicate)'}
          </li>
        ))}
        {others.slice(0, 20).map((index) => (
          <li key={index}>
            <Step pane={pane} index={index} />
          </li>
        ))}
      </ul>
    </>
  );
}

/** The other messages that the same event sent. */
function SentTogether({ pane, event }: { pane: TracePane; event: TraceEvent }) {
  const { cause, from, index } = event;
  if (cause === undefined || from === undefined || cause < pane.store.first) return null;
  const others = sentBy(pane.store, pane.effects.value, cause).flatMap(({ toEvent }) =>
    toEvent === null || toEvent === index ? [] : [toEvent],
  );
  if (others.length === 0) return null;
  return (
    <>
      <h3>Sent together with it</h3>
      <ul>
        {others.slice(0, 20).map((other) => (
          <li key={other}>
            <Step pane={pane} index={other} />
          </li>
        ))}
      </ul>
    </>
  );
}

/** The fault rule that dropped a message. */
function ruleOf({ sends = [] }: TraceEvent, to: number): string {
  return dropReasonText(
    sends.find((send) => send.to === to && send.dropped !== undefined)?.dropped ?? '',
  );
}
