/** Whether a trace is on the stage, and the stage's clock, which follows the cursor smoothly. */
import { computed, effect, signal, untracked } from '@preact/signals';
import { pane, showNotice, speed } from '../app-state.ts';
import { reducedMotion } from '../theme.ts';

export const isStageOpen = signal(false);

/** The largest cluster that has room on the stage. */
const MOST_NODES = 9;

export function openStage(): void {
  isStageOpen.value = (pane.value?.store.header.nodes.length ?? 0) <= MOST_NODES;
  showNotice(isStageOpen.value ? '' : `the stage has room for at most ${MOST_NODES} nodes`);
}

/** In steps. Event `i` happens at `i`, and the clock rests half a step later. */
export const clock = signal(0);
const REST = 0.5;

/** The step whose states the page shows. On the stage it lags behind the cursor. */
export const shownStep = computed(() => {
  const step = pane.value?.step.value ?? 0;
  return isStageOpen.value ? Math.min(step, Math.floor(clock.value)) : step;
});

export const isAtRest = computed(() => clock.value === (pane.value?.step.value ?? 0) + REST);

/** Further than this, the stage jumps. Nearer, it takes at most `LONGEST_S`. */
const FARTHEST = 90;
const LONGEST_S = 7;

export function jumpTo(step: number): void {
  clock.value = step + REST;
}

export const finishAnimation = (): void => jumpTo(pane.value?.step.value ?? 0);

effect(() => {
  const step = pane.value?.step.value;
  if (step === undefined) return undefined;
  const from = clock.peek();
  const distance = step + REST - from;
  if (!isStageOpen.value || reducedMotion.matches || distance <= 0 || distance > FARTHEST) {
    untracked(() => jumpTo(step));
    return undefined;
  }
  const perMs = Math.max(speed.peek(), distance / LONGEST_S) / 1000;
  const since = performance.now();
  let frame = requestAnimationFrame(function move() {
    if (isAtRest.peek()) return;
    clock.value = Math.min(step + REST, from + (performance.now() - since) * perMs);
    frame = requestAnimationFrame(move);
  });
  return () => cancelAnimationFrame(frame);
});
