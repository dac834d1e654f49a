/** Banners for the violation and its facts, and for a damaged or partial trace. */
import { milliseconds } from '../../../trace/index.ts';
import { divergence, go, problem, panes } from './app-state.ts';
import { isNarrating } from './lesson-state.ts';
import { toViolation } from './actions.ts';
import { OperationBars } from './operation-bars.tsx';
import type { TracePane } from './pane.ts';
import { PartialBanners } from './partial.tsx';

export function Banners({ pane }: { pane: TracePane }) {
  const { store } = pane;
  const divergesAt = divergence.value;
  return (
    <>
      {problem.value !== null && (
        <p role="alert" class="banner bad-banner">
          {problem.value}
        </p>
      )}
      {pane.problem !== null && (
        <p role="alert" class="banner warn-banner">
          ⚠ {pane.problem}
        </p>
      )}
      <PartialBanners store={store} />
      {panes.value.length > 1 && (
        <p class="banner">
          {divergesAt === null ? (
            'Both runs have the same events. The "state" tab shows how the nodes differ.'
          ) : (
            <>
              The runs diverge at step{' '}
              <button type="button" class="link" onClick={() => go(divergesAt)}>
                {divergesAt}
              </button>
              . A + marks an event that only one of them has.
            </>
          )}
        </p>
      )}
    </>
  );
}

export function Violation({ pane }: { pane: TracePane }) {
  const { violation } = pane.store;
  if (violation === null || violation.event > pane.horizon.value) return null;
  const { facts, message } = violation;
  const { mutants } = pane.store.header;
  const isSaid = facts.length === 1 && facts[0]?.text === message;
  const operations = violation.operations ?? [];
  const drawn = new Set(operations.map((one) => one.completeEvent ?? one.invokeEvent));
  const isDrawn = facts.every(({ event }) => drawn.has(event));
  return (
    <section class="banner violation" aria-label="violation">
      <h2>
        <span aria-hidden="true">▲!</span> {violation.invariant} violated at{' '}
        <button type="button" class="link" onClick={toViolation}>
          step {violation.event}
        </button>
        , {milliseconds(violation.at)}
      </h2>
      <p>
        {message}
        {mutants.length > 0 && !isNarrating.value && (
          <span class="quiet"> (the protocol ran with the bug {mutants.join(', ')})</span>
        )}
      </p>
      {operations.length > 0 && <OperationBars operations={operations} />}
      <ol class="facts" hidden={isSaid || isDrawn || isNarrating.value}>
        {facts.map(({ text, node, event }, i) => (
          <li key={i}>
            {node !== undefined && !text.includes(node) ? `${node}: ` : ''}
            {text}{' '}
            {event !== undefined && event < pane.store.count && (
              <button type="button" class="link" onClick={() => go(event)}>
                step {event}
              </button>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}
