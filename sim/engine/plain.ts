/** Checks that values are plain data, which alone can be copied, hashed, compared and stored. */
import { isForkable } from './clone.ts';

/** The deepest nesting of a state that fits into a trace. */
export const DEEPEST = 80;

/** A sentence that names the first part that is not plain data, or null if there is none. */
export function oddityIn(value: unknown, place: string): string | null {
  return describe(value, place, []);
}

export function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

/** Any object, also an array. */
export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/** Any object but an array. */
export function isMapping(value: unknown): value is Record<string, unknown> {
  return isObject(value) && !Array.isArray(value);
}

/** An object of any realm that inherits from nothing but Object. */
export function isRecord(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return true;
  return !isForkable(value) && Object.getPrototypeOf(prototype) === null;
}

function describe(value: unknown, place: string, above: readonly object[]): string | null {
  if (value === undefined) return `${place} is undefined: use null in an array`;
  if (typeof value !== 'object') {
    return isScalar(value) ? null : `${place} is a ${typeof value}: use a number, a string or null`;
  }
  if (value === null) return null;
  if (above.includes(value)) return `${place} contains itself`;
  if (above.length > DEEPEST) return `${place} is nested more than ${DEEPEST} levels deep`;
  if (isForkable(value)) return null;
  const isList = Array.isArray(value);
  if (!isList && !isRecord(value)) {
    return `${place} is a ${value.constructor.name}: use a plain object or an array`;
  }
  const fields = isList ? value.keys() : Object.keys(value);
  for (const field of fields) {
    const part = (value as Readonly<Record<string | number, unknown>>)[field];
    if (part === undefined && !isList) continue;
    const inside = isList ? `${place}[${field}]` : `${place}.${field}`;
    const found = describe(part, inside, [...above, value]);
    if (found !== null) return found;
  }
  return null;
}

/** As `JSON.stringify`, but `Infinity` and `NaN` are written as such, not as null. */
export function exactText(value: unknown): string {
  if (typeof value === 'number') return `${value}`;
  const json = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || !json.includes('null')) return json;
  if (Array.isArray(value)) return `[${value.map((item) => exactText(item ?? null)).join(',')}]`;
  if ('toJSON' in value) return json;
  const fields = Object.entries(value).flatMap(([name, field]) =>
    field === undefined ? [] : [`${JSON.stringify(name)}:${exactText(field)}`],
  );
  return `{${fields.join(',')}}`;
}

/** Valid JSON, which has no `Infinity` or `NaN`: they become strings, because null is a value. */
export function exactJson(value: unknown, indent?: number): string {
  const exact = (_: string, part: unknown) =>
    typeof part === 'number' && !Number.isFinite(part) ? `${part}` : part;
  return JSON.stringify(value, exact, indent);
}
