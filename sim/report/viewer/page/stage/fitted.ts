/** The picture keeps its size, so a long caption gets smaller type instead of more room. */
import { useLayoutEffect, useRef } from 'preact/hooks';

/** In em of the stage. */
const SIZES = [1.875, 1.75, 1.625, 1.5, 1.375, 1.25, 1.125, 1];

function fit(text: HTMLElement): void {
  text.removeAttribute('tabindex');
  for (const size of SIZES) {
    text.style.setProperty('--size', `${size}em`);
    if (text.scrollHeight <= text.clientHeight) return;
  }
  // It scrolls, which must also work by keyboard.
  text.tabIndex = 0;
}

/** Returns the ref for an element around the caption. */
export function useFittedCaption() {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const frame = ref.current as HTMLDivElement;
    const refit = () => {
      const text = frame.querySelector<HTMLElement>('#lesson-text');
      if (text !== null) fit(text);
    };
    const sizes = new ResizeObserver(refit);
    const changes = new MutationObserver((records) => {
      // The clock of a live cluster changes with every frame.
      if (records.some(({ target }) => !target.parentElement?.matches('.time'))) refit();
    });
    refit();
    sizes.observe(frame);
    changes.observe(frame, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['hidden'],
    });
    return () => {
      sizes.disconnect();
      changes.disconnect();
    };
  }, []);
  return ref;
}
