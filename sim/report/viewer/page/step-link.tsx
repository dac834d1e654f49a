/** A link to a step. */
import { go } from './app-state.ts';
import { describeEvent } from '../model/describe-event.ts';
import type { TracePane } from './pane.ts';

export function Step({ pane, index, text }: { pane: TracePane; index: number; text?: string }) {
  const { store } = pane;
  const isHeld = index >= store.first && index < store.count;
  if (!isHeld) return <span class="quiet">step {index}, which is not in this page</span>;
  return (
    <button type="button" class="link" onClick={() => go(index)}>
      {index} {text ?? describeEvent(pane.store, store.event(index)).text}
    </button>
  );
}
