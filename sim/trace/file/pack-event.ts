/**
 * Writes an event field by field, with the same bytes as the generic packer. Field names make up
 * half of a trace, so they are encoded only once.
 */
import { kindNames, type EventKind } from '../../engine/index.ts';
import type { Patch, TracedSend, TraceEvent } from '../format.ts';
import type { Edit } from '../part.ts';
import { Bytes, LIST, MAP, type Packed } from './bytes.ts';
import { EVENT_DEPTH, packValue } from './frames.ts';
import { Cached, type Packer } from './packer.ts';

type MaybeCached<Value> = Value | Cached<Value>;

export type RecordedSend = Omit<TracedSend, 'type'> & { readonly type: MaybeCached<string> };

/** An event as the recorder builds it. Recurring values may be cached. */
export interface RecordedEvent extends Omit<
  TraceEvent,
  'kind' | 'stem' | 'words' | 'sends' | 'changes'
> {
  readonly kind: EventKind;
  readonly stem: MaybeCached<string>;
  readonly words: MaybeCached<string> | undefined;
  sends: RecordedSend[] | undefined;
  readonly changes: { readonly node: number; readonly patches: readonly Edit[] }[] | undefined;
}

const scratch = new Bytes();

/** Encodes a sequence of ASCII strings. */
function packed(...texts: readonly string[]): Packed {
  scratch.end = 0;
  for (const text of texts) scratch.ascii(text);
  // ASCII bytes never form a NaN.
  return scratch.since(0) as Packed;
}

// prettier-ignore
const names = [
  'index', 'at', 'from', 'stem', 'words', 'content', 'nth', 'lost', 'cause', 'previous', 'payload',
  'fault', 'sends', 'logs', 'outcomes', 'changes', 'invoked', 'draws', 'violation', 'to', 'type',
  'dropped', 'node', 'patches', 'value', 'before', 'late', 'endsFaults',
] as const;
const name = Object.fromEntries(names.map((one) => [one, packed(one)])) as Readonly<
  Record<(typeof names)[number], Packed>
>;
const kindAndActor = kindNames.map((kind) => packed('kind', kind, 'actor'));
const [add, remove, replace] = ['add', 'remove', 'replace'].map((op) =>
  packed('op', op, 'path'),
) as [Packed, Packed, Packed];

/** Replaces a field count if a field has an unsafe string. Any sum with it stays negative. */
const ODD = -1000;

/** The nesting depths of the fields of an event, a send and a patch. */
const DEPTH = EVENT_DEPTH + 1;
const SEND_DEPTH = DEPTH + 2;
const PATCH_DEPTH = DEPTH + 4;

export function packEvent(packer: Packer, event: RecordedEvent): void {
  const start = packer.open();
  const count = eventFields(packer, event);
  if (count > 0) return packer.close(start, MAP, count);
  packer.end = start;
  packValue(packer, plainEvent(event));
}

/** This and the following functions return how many fields they have written. */
function eventFields(packer: Packer, event: RecordedEvent): number {
  const { sends, changes, fault, logs, outcomes, invoked, draws, violation } = event;
  let count = number(packer, name.index, event.index) + number(packer, name.at, event.at);
  count += 1 + number(packer, kindAndActor[event.kind] as Packed, event.actor);
  count += number(packer, name.from, event.from);
  count += field(packer, name.stem, event.stem, DEPTH);
  count += field(packer, name.words, event.words, DEPTH);
  count += number(packer, name.content, event.content);
  if (event.nth !== undefined) count += number(packer, name.nth, event.nth);
  if (event.lost !== undefined) count += field(packer, name.lost, event.lost, DEPTH);
  if (event.late !== undefined) count += field(packer, name.late, event.late, DEPTH);
  if (event.endsFaults !== undefined)
    count += field(packer, name.endsFaults, event.endsFaults, DEPTH);
  count += number(packer, name.cause, event.cause);
  count += number(packer, name.previous, event.previous);
  count += field(packer, name.payload, event.payload, DEPTH);
  if (fault !== undefined) count += field(packer, name.fault, fault, DEPTH);
  if (sends !== undefined) count += sendsField(packer, sends);
  if (logs !== undefined) count += field(packer, name.logs, logs, DEPTH);
  if (outcomes !== undefined) count += field(packer, name.outcomes, outcomes, DEPTH);
  if (changes !== undefined) count += changesField(packer, changes);
  if (invoked !== undefined) count += field(packer, name.invoked, invoked, DEPTH);
  if (draws !== undefined) count += field(packer, name.draws, draws, DEPTH);
  if (violation !== undefined) count += field(packer, name.violation, violation, DEPTH);
  return count;
}

function sendsField(packer: Packer, sends: readonly RecordedSend[]): number {
  packer.repeat(name.sends);
  packer.head(LIST, sends.length);
  for (const { from, to, type, content, dropped } of sends) {
    packer.byte(MAP + (dropped === undefined ? 4 : 5));
    number(packer, name.from, from);
    number(packer, name.to, to);
    if (field(packer, name.type, type, SEND_DEPTH) === ODD) return ODD;
    number(packer, name.content, content);
    if (field(packer, name.dropped, dropped, SEND_DEPTH) === ODD) return ODD;
  }
  return 1;
}

function changesField(packer: Packer, changes: NonNullable<RecordedEvent['changes']>): number {
  packer.repeat(name.changes);
  packer.head(LIST, changes.length);
  for (const { node, patches } of changes) {
    packer.byte(MAP + 2);
    number(packer, name.node, node);
    packer.repeat(name.patches);
    packer.head(LIST, patches.length);
    for (const { op, path, value, before } of patches) {
      packer.byte(MAP + 2 + (value === undefined ? 0 : 1) + (before === undefined ? 0 : 1));
      field(packer, op === 'replace' ? replace : op === 'add' ? add : remove, path, PATCH_DEPTH);
      if (field(packer, name.value, value, PATCH_DEPTH) === ODD) return ODD;
      if (field(packer, name.before, before, PATCH_DEPTH) === ODD) return ODD;
    }
  }
  return 1;
}

function number(packer: Packer, key: Packed, value: number | undefined): number {
  if (value === undefined) return 0;
  packer.repeat(key);
  packer.number(value);
  return 1;
}

function field(packer: Packer, key: Packed, value: unknown, depth: number): number {
  if (value === undefined) return 0;
  packer.repeat(key);
  return (value instanceof Cached ? packer.cached(value, depth) : packer.write(value, depth))
    ? 1
    : ODD;
}

/** The event without cached values. */
function plainEvent(event: RecordedEvent): TraceEvent {
  return {
    ...event,
    kind: kindNames[event.kind] as string,
    stem: plain(event.stem),
    words: plain(event.words),
    payload: plain(event.payload),
    sends: event.sends?.map(plainSend),
    changes: event.changes?.map(({ node, patches }) => ({
      node,
      patches: patches.map(plainPatch),
    })),
  };
}

export function plainSend(send: RecordedSend): TracedSend {
  return { ...send, type: plain(send.type) };
}

export function plainPatch(edit: Edit): Patch {
  return { ...edit, path: plain(edit.path) };
}

function plain<Value>(value: MaybeCached<Value>): Value {
  return value instanceof Cached ? value.value : value;
}
