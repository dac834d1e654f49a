/** A trace as one MessagePack value, without frames or extension types, for any reader. */
import { Encoder } from '@msgpack/msgpack';
import { identityOf, labelOf, type Trace } from '../format.ts';
import { listHead } from './codec.ts';

const MAP_OF_FOUR = 0x84;

/** The parts of the value, one for each event. It has what the export as JSON lines has. */
export function* messagePackParts(
  { header, start, events, footer }: Trace,
  shown = (value: unknown): unknown => value,
): Generator<Uint8Array> {
  const encoder = new Encoder({ ignoreUndefined: true, maxDepth: Infinity });
  const encode = (value: unknown) => encoder.encode(readable(shown(value)));
  yield Uint8Array.of(MAP_OF_FOUR);
  yield* ['header', header, 'start', start, 'events'].map(encode);
  yield listHead(events.length);
  for (const one of events)
    yield encode({ identity: identityOf(one), label: labelOf(one), ...one });
  yield* ['footer', footer].map(encode);
}

/** The library for JavaScript refuses these keys, because they could pollute a prototype. */
const REFUSED_KEYS = new Set(['__proto__', 'constructor', 'prototype']);

/** Replaces what readers refuse: a lone surrogate, which is not UTF-8, and those keys. */
function readable(value: unknown): unknown {
  if (typeof value === 'string') return value.toWellFormed();
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(readable);
  const fields: Record<string, unknown> = {};
  for (const key of Object.keys(value)) {
    const name = REFUSED_KEYS.has(key) ? `[${key}]` : key.toWellFormed();
    fields[name] = readable((value as Readonly<Record<string, unknown>>)[key]);
  }
  return fields;
}
