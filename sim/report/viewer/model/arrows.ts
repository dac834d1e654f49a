/** The arrows of the space-time diagram that a window of rows shows. */
import { EventKind } from '../../../engine/index.ts';
import { jsonTypeOf } from '../../../trace/index.ts';
import { Flag } from './columns.ts';
import type { Effects } from './causes.ts';
import type { Store } from './store.ts';

export interface Arrow {
  /** The event that sent it. */
  readonly fromEvent: number;
  /** The event in which the message arrived, or null if it never did. */
  readonly toEvent: number | null;
  readonly from: number;
  readonly to: number;
  readonly type: string;
  /** `lost`: it arrived at a node that was down. `open`: it was in flight when the run ended. */
  readonly fate: 'arrived' | 'dropped' | 'lost' | 'open';
  /** `twin`: a duplicate. `forged`: a Byzantine node sent it in place of another message. */
  readonly sort: 'plain' | 'twin' | 'forged';
}

export const isMessage = (kind: number): boolean =>
  kind === EventKind.message || kind === EventKind.request || kind === EventKind.response;

/** How many events after the window are searched for arrows that cross the whole window. */
const REACH = 4000;

/** The arrows that touch events in [from, to), at most `limit`. */
export function arrowsIn(
  store: Store,
  effects: Effects,
  from: number,
  to: number,
  limit = 2000,
): Arrow[] {
  const { columns, scanned, first } = store;
  const last = Math.min(to, scanned);
  const arrows: Arrow[] = [];
  for (let i = Math.max(from, first); i < last && arrows.length < limit; i++) {
    if (isMessage(columns.kind[i] as number)) {
      const sender = columns.cause[i] as number;
      // Those that begin inside the window are found with their sender.
      if (sender >= 0 && sender < from)
        arrows.push(arrival(store, sender, i, sortOf(store, sender)));
    }
    arrows.push(...sentBy(store, effects, i));
  }
  // Arrows that start before the window and end after it.
  const end = Math.min(scanned, last + REACH);
  for (let i = last; i < end && arrows.length < limit; i++) {
    const sender = columns.cause[i] as number;
    if (sender >= first && sender < from && isMessage(columns.kind[i] as number)) {
      arrows.push(arrival(store, sender, i, sortOf(store, sender)));
    }
  }
  return arrows;
}

/** The messages that an event sent, and what became of them. */
export function sentBy(store: Store, effects: Effects, index: number): Arrow[] {
  const arrivals = [...effects.of(index)].filter((child) =>
    isMessage(store.columns.kind[child] as number),
  );
  const event = store.event(index);
  const arrows: Arrow[] = [];
  const taken = new Set<number>();
  for (const { from, to, type, content, dropped } of event.sends ?? []) {
    const common = { fromEvent: index, from, to, type };
    if (dropped !== undefined) {
      arrows.push({ ...common, toEvent: null, fate: 'dropped', sort: 'plain' });
      continue;
    }
    const found = arrivals.find((child) => {
      if (taken.has(child) || store.columns.actor[child] !== to) return false;
      if (store.columns.from[child] !== from) return false;
      return store.event(child).content === content;
    });
    if (found === undefined && isReplaced(from, to)) continue;
    if (found === undefined) {
      arrows.push({ ...common, toEvent: null, fate: 'open', sort: 'plain' });
    } else {
      taken.add(found);
      arrows.push(arrival(store, index, found, 'plain'));
    }
  }
  // The remaining arrivals are duplicates or forgeries.
  const sort = sortOf(store, index) === 'forged' ? 'forged' : 'twin';
  for (const child of arrivals) {
    if (taken.has(child)) continue;
    arrows.push(arrival(store, index, child, sort));
  }
  return arrows;

  /** Whether a forged version of this event's message arrived in its place. */
  function isReplaced(from: number, to: number): boolean {
    return [...effects.of(index)].some(
      (lie) =>
        store.columns.kind[lie] === EventKind.fault &&
        [...effects.of(lie)].some(
          (child) => store.columns.actor[child] === to && store.columns.from[child] === from,
        ),
    );
  }
}

/** The message that arrives in this event. */
export function arrowTo(store: Store, index: number): Arrow {
  const sender = store.columns.cause[index] as number;
  return arrival(store, sender, index, sortOf(store, sender));
}

/** A message sent by a fault is forged, or is a script's request, which has no lane. */
function sortOf({ columns }: Store, sender: number): Arrow['sort'] {
  return columns.kind[sender] === EventKind.fault ? 'forged' : 'plain';
}

function arrival(store: Store, sender: number, index: number, sort: Arrow['sort']): Arrow {
  const { columns, stems } = store;
  const type = stems.texts[columns.stem[index] as number]?.split(' ')[1] ?? '';
  const isLost = ((columns.flags[index] as number) & Flag.lost) !== 0;
  return {
    fromEvent: sender,
    toEvent: index,
    from: columns.from[index] as number,
    to: columns.actor[index] as number,
    type: type.startsWith('Data') ? (jsonTypeOf(store.event(index)) ?? type) : type,
    fate: isLost ? 'lost' : 'arrived',
    sort,
  };
}
