/** Virtual scrolling: keeps the window of rendered rows in sync with the scroll position. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { TracePane } from '../pane.ts';

/** Some browsers truncate taller elements, so scroll positions are scaled above this height. */
const TALLEST = 15_000_000;
/** The height of the header row in pixels (`style/events.css`). */
const HEAD = 40;

export interface Scrolling {
  readonly box: RefObject<HTMLDivElement | null>;
  /** The width in pixels. */
  readonly room: number;
  /** The height of all rows in pixels. */
  readonly height: number;
  readonly onScroll: () => void;
}

/** `rowHeight` is in pixels. */
export function useScrolling(pane: TracePane, high: number): Scrolling {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ room: 900, tall: 600 });
  /** The last known position. Reading it from the browser would force a layout. */
  const put = useRef({ row: 0, high });
  const rows = pane.rowCount.value;
  const first = pane.top.value;
  const height = Math.min(rows * high, TALLEST);
  const range = Math.max(1, height - size.tall);
  const most = Math.max(1, rows - pane.visibleRowCount.value + 1);

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const measure = () => {
      const tall = element.clientHeight - HEAD;
      pane.visibleRowCount.value = Math.max(4, Math.ceil(tall / high));
      setSize({ room: element.clientWidth, tall });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [pane, high]);

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null || (put.current.row === first && put.current.high === high)) return;
    put.current = { row: first, high };
    const top = rows * high <= TALLEST ? first * high : (first / most) * range;
    // Setting `scrollTop` forces a layout, so do it after the other DOM updates.
    queueMicrotask(() => (element.scrollTop = top));
  }, [first, high]);

  function onScroll(): void {
    const at = box.current?.scrollTop ?? 0;
    const row = Math.round(rows * high <= TALLEST ? at / high : (at / range) * most);
    // Ignore the scroll event caused by setting `scrollTop`. With scaling, it may be a few rows
    // off.
    if (Math.abs(row - put.current.row) <= (rows * high <= TALLEST ? 0 : rows / TALLEST)) return;
    put.current = { row: Math.max(0, Math.min(most, row)), high };
    pane.top.value = put.current.row;
  }

  return { box, room: size.room, height, onScroll };
}
