/** Measures an element of the stage, because the layout depends on its room and its font. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Field } from './geometry.ts';

/** A new `kind` measures again, because a change of the font alone is not observed. */
export function useSize(kind = '') {
  const ref = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<Field | null>(null);
  useLayoutEffect(() => {
    const element = ref.current as HTMLDivElement;
    const measure = () => {
      const em = Number.parseFloat(getComputedStyle(element).fontSize);
      setSize({ width: element.clientWidth, height: element.clientHeight, em });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [kind]);
  return [ref, size] as const;
}
