/** Virtual scrolling: keeps the window of rendered rows in sync with the scroll position. */
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { TracePane } from '../pane.ts';

/** Some browsers truncate taller elements, so scroll positions are scaled above this height. */
const MAX_HEIGHT = 15_000_000;
/** The height of the header row in pixels (`style/events.css`). */
const HEADER_HEIGHT = 40;

export interface Scrolling {
  readonly box: RefObject<HTMLDivElement | null>;
  /** The width in pixels. */
  readonly room: number;
  /** The height of all rows in pixels. */
  readonly height: number;
  readonly onScroll: () => void;
}

/** `rowHeight` is in pixels. */
export function useScrolling(pane: TracePane, rowHeight: number): Scrolling {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ room: 900, viewportHeight: 600 });
  /** The last known position. Reading it from the browser would force a layout. */
  const lastPosition = useRef({ row: 0, rowHeight });
  const rows = pane.rowCount.value;
  const first = pane.top.value;
  const height = Math.min(rows * rowHeight, MAX_HEIGHT);
  const range = Math.max(1, height - size.viewportHeight);
  const maxTopRow = Math.max(1, rows - pane.visibleRowCount.value + 1);

  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    const measure = () => {
      const viewportHeight = element.clientHeight - HEADER_HEIGHT;
      pane.visibleRowCount.value = Math.max(4, Math.ceil(viewportHeight / rowHeight));
      setSize({ room: element.clientWidth, viewportHeight });
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [pane, rowHeight]);

  useLayoutEffect(() => {
    const element = box.current;
    if (
      element === null ||
      (lastPosition.current.row === first && lastPosition.current.rowHeight === rowHeight)
    )
      return;
    lastPosition.current = { row: first, rowHeight };
    const top = rows * rowHeight <= MAX_HEIGHT ? first * rowHeight : (first / maxTopRow) * range;
    // Setting `scrollTop` forces a layout, so do it after the other DOM updates.
    queueMicrotask(() => (element.scrollTop = top));
  }, [first, rowHeight]);

  function onScroll(): void {
    const at = box.current?.scrollTop ?? 0;
    const row = Math.round(
      rows * rowHeight <= MAX_HEIGHT ? at / rowHeight : (at / range) * maxTopRow,
    );
    // Ignore the scroll event caused by setting `scrollTop`. With scaling, it may be a few rows
    // off.
    if (
      Math.abs(row - lastPosition.current.row) <=
      (rows * rowHeight <= MAX_HEIGHT ? 0 : rows / MAX_HEIGHT)
    )
      return;
    lastPosition.current = { row: Math.max(0, Math.min(maxTopRow, row)), rowHeight };
    pane.top.value = lastPosition.current.row;
  }

  return { box, room: size.room, height, onScroll };
}
