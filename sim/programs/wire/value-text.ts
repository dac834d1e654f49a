/** A decoded value in the notation of JSON messages. */
import { jsonMessage, jsonMessageText, messageValueText } from '../../support/values/index.ts';
import { cut, LONGEST_BODY, textOf } from './message.ts';

const [MOST_VALUES, DEEPEST, LONGEST_TEXT] = [1000, 8, 200];

export function valueText(decoded: unknown): string {
  // A pickle may contain itself, or one value any number of times.
  let left = MOST_VALUES;
  const plain = (value: unknown, depth: number): unknown => {
    if (left-- <= 0 || depth > DEEPEST) return '…';
    if (typeof value === 'string') return cut(value, LONGEST_TEXT);
    if (typeof value !== 'object' || value === null) return value;
    if (value instanceof Date) return value.toJSON();
    if (value instanceof Uint8Array) {
      const bytes = Buffer.from(value.subarray(0, LONGEST_TEXT + 1));
      return cut(textOf(bytes.toString('latin1')) ?? `0x${bytes.toString('hex')}`, LONGEST_TEXT);
    }
    if (Array.isArray(value)) return value.slice(0, left + 1).map((one) => plain(one, depth + 1));
    const entries: [string, unknown][] = [];
    for (const [key, one] of value instanceof Map ? value : Object.entries(value)) {
      if (left < 0) break;
      const name = plain(key, depth + 1);
      entries.push([
        typeof name === 'string' ? name : messageValueText(name, 1),
        plain(one, depth + 1),
      ]);
    }
    return Object.fromEntries(entries);
  };
  const value = plain(decoded, 0);
  const hasFields = typeof value === 'object' && value !== null && !Array.isArray(value);
  return cut(
    hasFields ? jsonMessageText(jsonMessage({ ...value })) : messageValueText(value, 1),
    LONGEST_BODY,
  );
}
