/** The pending events of each node, and which of them happened next. */
import { pendingAfter } from '../../model/pending.ts';
import type { TracePane } from '../pane.ts';
import { withArrow } from '../../model/describe-event.ts';
import { addEdit, canFork, onward, defaultContinuation } from '../fork-state.ts';
import { Step } from '../step-link.tsx';

/** The edits that apply to a message in flight. */
const EDITS = ['drop', 'duplicate', 'deliver'] as const;

export function PendingPanel({ pane }: { pane: TracePane }) {
  const effects = pane.effects.value;
  if (!pane.isScanned.value) return <p class="quiet">The trace is still being read.</p>;
  const index = pane.step.value;
  const items = pendingAfter(pane.store, effects, index);
  const actors = [...new Set(items.map(({ actor }) => actor))].sort((a, b) => a - b);
  const forks = (type: (typeof EDITS)[number], event: string) => {
    onward.value = defaultContinuation(pane);
    addEdit({ type, event }, index);
  };
  return (
    <div>
      <p class="quiet">
        Messages in flight and timers set after step {index}, as far as the trace shows. ▶ marks the
        next event.
      </p>
      {actors.map((actor) => (
        <section key={actor}>
          <h3>{pane.nameOf(actor)}</h3>
          <ul>
            {items
              .filter((item) => item.actor === actor)
              .slice(0, 30)
              .map(({ identity, kind, happens }, i) => (
                <li key={i}>
                  {happens === index + 1 ? '▶ ' : ''}
                  <code>{withArrow(identity)}</code>{' '}
                  {happens === null ? (
                    <span class="quiet">never in this run</span>
                  ) : (
                    <Step pane={pane} index={happens} text="" />
                  )}{' '}
                  <span class="edits" hidden={!canFork(pane)}>
                    {(kind === 'message' ? EDITS : (['deliver'] as const)).map((type) => (
                      <button key={type} type="button" onClick={() => forks(type, identity)}>
                        {type === 'deliver' ? 'now' : type}
                      </button>
                    ))}
                  </span>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </div>
  );
}
