/** Banners for the violation and its facts, and for a damaged or partial trace. */
import { milliseconds } from '../../trace/index.ts';
import { divergence, go, problem, sides } from './app-state.ts';
import { isNarrating } from './lesson-state.ts';
import { toViolation } from './actions.ts';
import type { Side } from './side.ts';

export function Banners({ side }: { side: Side }) {
  const { store } = side;
  const divergesAt = divergence.value;
  return (
    <>
      {problem.value !== null && (
        <p role="alert" class="banner bad-banner">
          {problem.value}
        </p>
      )}
      {side.problem !== null && (
        <p role="alert" class="banner warn-banner">
          ⚠ {side.problem}
        </p>
      )}
      {store.first > 0 && (
        <p class="banner warn-banner">
          ⚠ This page holds events {store.first} to {store.count - 1} of a run of {store.count}:
          <code> schism view </code> with the trace shows all of them.
        </p>
      )}
      {sides.value.length > 1 && (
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
      <Violation side={side} />
    </>
  );
}

function Violation({ side }: { side: Side }) {
  const { violation } = side.store;
  if (violation === null || violation.event > side.horizon.value) return null;
  const { facts, message } = violation;
  const { mutants } = side.store.header;
  const isSaid = facts.length === 1 && facts[0]?.text === message;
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
      <ol class="facts" hidden={isSaid || isNarrating.value}>
        {facts.map(({ text, node, event }, i) => (
          <li key={i}>
            {node !== undefined && !text.includes(node) ? `${node}: ` : ''}
            {text}{' '}
            {event !== undefined && event < side.store.count && (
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
