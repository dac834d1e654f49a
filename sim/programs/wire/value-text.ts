/** A decoded value in the notation of JSON messages. */
import { jsonMessage, jsonMessageText, messageValueText } from '../../support/values/index.ts';
import { cut, LONGEST_BODY, textOf } from './message.ts';

const [MOST_VALUES, DEEPEST, LONGEST_TEXT] = [1000, 8, 200];
const LONGEST_BITS = 600;

export function valueText(decoded: unknown): string {
  // A pickle may contain itself, or one value any number of times.
  let left = MOST_VALUES;
  const plain = (value: unknown, depth: number): unknown => {
    if (left-- <= 0 || depth > DEEPEST) return '…';
    if (typeof value === 'string') return cut(value, LONGEST_TEXT);
    if (typeof value === 'bigint' && BigInt.asIntN(LONGEST_BITS, value) !== value)
      return `an integer of ${value.toString(2).replace('-', '').length} bits`;
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Date) return value.toJSON();
    if (value instanceof Uint8Array) {
      const bytes = Buffer.from(value.subarray(0, LONGEST_TEXT + 1));
      return cut(textOf(bytes.toString('latin1')) ?? `0x${bytes.toString('hex')}`, LONGEST_TEXT);
    }
    if (Array.isArray(value)) return value.slice(0, left + 1).map((one) => plain(one, depth + 1));
    const entries: { key: unknown; name: string; shown: unknown }[] = [];
    for (const [key, one] of value instanceof Map ? value : Object.entries(value)) {
      if (left < 0) break;
      const plainKey = plain(key, depth + 1);
      const name = typeof plainKey === 'string' ? plainKey : messageValueText(plainKey, 1);
      entries.push({ key, name, shown: plain(one, depth + 1) });
    }
    // The keys 1 and '1' are two.
    const others = new Set(
      entries.filter(({ key }) => typeof key !== 'string').map(({ name }) => name),
    );
    return Object.fromEntries(
      entries.map(({ key, name, shown }) => [
        typeof key === 'string' && others.has(name) ? `'${name}'` : name,
        shown,
      ]),
    );
  };
  const value = plain(decoded, 0);
  const hasFields = typeof value === 'object' && value !== null && !Array.isArray(value);
  return cut(
    hasFields ? jsonMessageText(jsonMessage({ ...value })) : messageValueText(value, 1),
    LONGEST_BODY,
  );
}
