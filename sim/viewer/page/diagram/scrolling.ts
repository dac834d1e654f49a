/** The list of events shows a window of rows: keeps it and the scroller around it together. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Side } from '../side.ts';

/** Taller scrollers are cut off by some browsers: beyond this, rows are scaled. */
const TALLEST = 15_000_000;
/** Pixels of the line with the names of the lanes (`style/events.css`). */
const HEAD = 40;

export interface Scrolling {
  readonly box: RefObject<HTMLDivElement | null>;
  /** Pixels from left to right. */
  readonly room: number;
  /** Pixels of all rows together. */
  readonly height: number;
  readonly onScroll: () => void;
}

/** `high`: pixels of a row. */
export function useScrolling(side: Side, high: number): Scrolling {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ room: 900, tall: 600 });
  /** Where it was put: asking the browser costs a layout. */
  const put = useRef({ row: 0, high });
  const rows = side.rowCount.value;
  const first = side.top.value;
  const height = Math.min(rows * high, TALLEST);
  const range = Math.max(1, height - size.tall);
  const most = Math.max(1, rows - side.visible.value + 1);

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const measure = () => {
      const tall = element.clientHeight - HEAD;
      side.visible.value = Math.max(4, Math.ceil(tall / high));
      setSize({ room: element.clientWidth, tall });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [side, high]);

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null || (put.current.row === first && put.current.high === high)) return;
    put.current = { row: first, high };
    const top = rows * high <= TALLEST ? first * high : (first / most) * range;
    // It makes the browser lay out the page: once, when the other parts have changed as well.
    queueMicrotask(() => (element.scrollTop = top));
  }, [first, high]);

  function onScroll(): void {
    const at = box.current?.scrollTop ?? 0;
    const row = Math.round(rows * high <= TALLEST ? at / high : (at / range) * most);
    // Its own doing comes back as an event; of scaled rows it may be some rows off.
    if (Math.abs(row - put.current.row) <= (rows * high <= TALLEST ? 0 : rows / TALLEST)) return;
    put.current = { row: Math.max(0, Math.min(most, row)), high };
    side.top.value = put.current.row;
  }

  return { box, room: size.room, height, onScroll };
}
