/** Canonical text for plain data: equal data gives equal text, regardless of field order. */
import type { Plain } from '../../../sim/engine/index.ts';
import { byName } from '../vectors.ts';

export function canonicalText(value: Plain | undefined): string {
  if (value === undefined) return 'null';
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonicalText).join()}]`;
  const fields = Object.entries(value).toSorted(byName);
  const texts = fields.map(([name, field]) => `${JSON.stringify(name)}:${canonicalText(field)}`);
  return `{${texts.join()}}`;
}

function isList(value: Plain): value is readonly Plain[] {
  return Array.isArray(value);
}
