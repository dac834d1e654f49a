/** A trace as one MessagePack value, without frames or extension types, for any reader. */
import { encode } from '@msgpack/msgpack';
import { identityOf, labelOf, type Trace } from '../format.ts';

/** The value has what the export as JSON lines has. */
export function traceMessagePack({ header, start, events, footer }: Trace): Uint8Array {
  const named = events.map((one) => ({ identity: identityOf(one), label: labelOf(one), ...one }));
  const value = readable({ header, start, events: named, footer });
  return encode(value, { ignoreUndefined: true, maxDepth: Infinity });
}

/** Replaces what readers refuse: a lone surrogate, which is not UTF-8, and the key `__proto__`. */
function readable(value: unknown): unknown {
  if (typeof value === 'string') return value.replaceAll(/\p{Surrogate}/gu, '\uFFFD');
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(readable);
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [
      key === '__proto__' ? '[__proto__]' : readable(key),
      readable(part),
    ]),
  );
}
