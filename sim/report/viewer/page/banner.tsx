/** Banners for a damaged or partial trace, and for a comparison. */
import { divergence, go, problem, panes } from './app-state.ts';
import type { TracePane } from './pane.ts';
import { PartialBanners } from './partial.tsx';
import { FilterBanner } from './queries.tsx';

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
      <FilterBanner pane={pane} />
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
