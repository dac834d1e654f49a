/** Drops or duplicates one message in flight. */
import {
  byAge,
  eventStem,
  keptContentHash,
  mayHappen,
  retransmit,
  streamOf,
} from '../../engine/index.ts';
import type { PendingEvent, World } from '../../engine/index.ts';
import type { OneMessageFault } from '../fault.ts';
import type { Performed } from '../performed.ts';

type Kind<K extends OneMessageFault['kind']> = Extract<OneMessageFault, { readonly kind: K }>;

/** Drops the message. Does nothing if it is not in flight. */
export function performLose(world: World, fault: Kind<'lose'>): Performed {
  const event = findMessage(world, fault.message);
  if (event === null) return nothingThere(fault);
  world.network.hasDamagedStream ||= streamOf(event) !== null;
  world.schedule.remove(event);
  return { done: fault, undo: null };
}

/** Sends the message again as it is; the two copies may arrive in either order. */
export function performRepeat(world: World, fault: Kind<'repeat'>): Performed {
  const event = findMessage(world, fault.message);
  if (event === null) return nothingThere(fault);
  world.network.hasDamagedStream ||= streamOf(event) !== null;
  retransmit(world, event, Math.max(0, event.at - world.now));
  return { done: fault, undo: null };
}

/** The oldest message with this content, else the oldest with this receiver, sender and type. */
export function findMessage(world: World, identity: string): PendingEvent | null {
  const [stem, hash] = cut(identity, '#');
  const [to, from = ''] = cut(cut(stem, ' ')[0], '<-');
  const actor = world.actorIndex.get(to);
  const sender = world.actorIndex.get(from) ?? -1;
  const content = hash === undefined ? null : Number.parseInt(hash, 16) | 0;
  const like: PendingEvent[] = [];
  world.schedule.each((event) => {
    if (event.actor !== actor || event.from !== sender || event.payload === null) return;
    if (mayHappen(world, event) && eventStem(world, event) === stem) like.push(event);
  });
  like.sort(byAge);
  const isExact = ({ payload }: PendingEvent) => keptContentHash(payload as object) === content;
  return (like.length > 1 ? like.find(isExact) : undefined) ?? like[0] ?? null;
}

/** Splits at the first `mark`. `String.split` takes several times as long. */
function cut(text: string, mark: string): readonly [string, string?] {
  const at = text.indexOf(mark);
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + mark.length)];
}

function nothingThere(fault: OneMessageFault): Performed {
  return { done: { ...fault, skipped: 'it is not on its way' }, undo: null };
}
