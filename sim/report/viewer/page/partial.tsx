/** Banners that say what of the run the page does not have. */
import { omittedText } from '../../../trace/index.ts';
import type { Store } from '../model/store.ts';
import { source } from './app-state.ts';

function loadAround(event: SubmitEvent): void {
  event.preventDefault();
  const index = (event.target as HTMLFormElement).querySelector('input')?.valueAsNumber ?? 0;
  location.assign(`?around=${index}#step=${index}`);
}

export function PartialBanners({ store }: { store: Store }) {
  const { header, footer, first, count } = store;
  const all = footer?.counters.events ?? count;
  const omitted = omittedText(footer);
  const isMovable = header.isComputed === true && source.value.events !== undefined;
  return (
    <>
      {omitted !== null && <p class="banner warn-banner">⚠ {omitted}</p>}
      {header.states === false && (
        <p role="alert" class="banner warn-banner">
          ⚠ This trace has no states, so every step shows the nodes as they began.
          <code> schism view </code> computes them if the file is whole and its seed still gives the
          same run.
        </p>
      )}
      {(first > 0 || count < all) && (
        <form class="banner warn-banner" onSubmit={loadAround}>
          ⚠ This page holds events {first} to {count - 1} of a run of {all}:
          {isMovable ? (
            <>
              {' '}
              <label>
                load those around event{' '}
                <input name="around" type="number" min={0} max={all - 1} required />
              </label>{' '}
              <button type="submit">Load</button>
            </>
          ) : (
            <>
              <code> schism view </code> with the trace shows all of them.
            </>
          )}
        </form>
      )}
    </>
  );
}
