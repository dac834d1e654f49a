/** Turns the JSON Schemas of an OpenAPI document into fast-check arbitraries of valid values. */
import * as fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { valueAt } from './steps.ts';

export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** What a reference within the document points to. */
export function targetOf(pointer: string, document: unknown): unknown {
  const decoded = (step: string) =>
    (new URLSearchParams(`s=${step.replaceAll(/[+&]/g, encodeURIComponent)}`).get('s') ?? '')
      .replaceAll('~1', '/')
      .replaceAll('~0', '~');
  return pointer.startsWith('#')
    ? valueAt(document, pointer.split('/').slice(1).map(decoded))
    : undefined;
}

/** Follows `$ref` within the document. A reference that leads nowhere gives an empty object. */
export function resolved(value: unknown, document: unknown): Fields {
  let current = fieldsOf(value);
  for (let hops = 0; typeof current['$ref'] === 'string' && hops < 20; hops++) {
    const { $ref, ...beside } = current;
    current = { ...fieldsOf(targetOf($ref, document)), ...beside };
  }
  return current;
}

export const TYPES = 'string number integer boolean array object null file'.split(' ');

/** Values are few and small, so that requests meet on the same records. */
const few = fc.integer({ min: 1, max: 3 });

const FORMATS: Readonly<Record<string, (n: number) => string>> = {
  email: (n) => `user${n}@example.com`,
  uuid: (n) => `00000000-0000-4000-8000-00000000000${n}`,
  date: (n) => `2026-01-0${n}`,
  'date-time': (n) => `2026-01-0${n}T12:00:00Z`,
  time: (n) => `12:00:0${n}Z`,
  duration: (n) => `P${n}D`,
  uri: (n) => `https://example.com/${n}`,
  url: (n) => `https://example.com/${n}`,
  hostname: (n) => `host${n}.example.com`,
  ipv4: (n) => `192.0.2.${n}`,
  ipv6: (n) => `2001:db8::${n}`,
  byte: (n) => btoa(`text${n}`),
  password: (n) => `Vq7!mZx2@Lk${n}`,
  id: String,
};

const MAX_DEPTH = 4;
/** Limits the work on schemas that refer to each other, or that ask for huge values. */
const MAX_SCHEMAS = 300;
const MAX_LENGTH = 200;

export class Schemas {
  private readonly document: unknown;
  private visited = 0;

  constructor(document: unknown) {
    this.document = document;
  }

  /** `name`: that of the property or parameter; it suggests a format if the schema has none. */
  arbitrary(given: unknown, name = '', depth = 0): Arbitrary<unknown> {
    if (depth > 2 * MAX_DEPTH || ++this.visited > MAX_SCHEMAS) return fc.constant(null);
    const schema = this.merged(given, depth);
    const choices = 'const' in schema ? [schema['const']] : listOf(schema['enum']);
    if (choices.length > 0) return fc.constantFrom(...choices);
    const { oneOf, anyOf, ...rest } = schema;
    const branches = listOf(oneOf ?? anyOf).filter((one) => fieldsOf(one)['type'] !== 'null');
    if (branches.length > 0) {
      const each = branches.map((one) => this.arbitrary({ allOf: [rest, one] }, name, depth + 1));
      return fc.oneof(...each);
    }
    const generated = this.ofType(schema, name, depth);
    const examples = [schema['example'], schema['default'], ...listOf(schema['examples'])];
    const written = examples.filter((one) => one !== undefined && one !== null);
    if (written.length === 0) return generated;
    // An example also meets the rules that a schema does not state.
    return fc.oneof({ arbitrary: fc.constantFrom(...written), weight: 3 }, generated);
  }

  private merged(given: unknown, depth: number): Fields {
    const { allOf, ...own } = resolved(given, this.document);
    if (allOf === undefined || depth > 2 * MAX_DEPTH || ++this.visited > MAX_SCHEMAS) return own;
    const parts = [...listOf(allOf).map((one) => this.merged(one, depth + 1)), own];
    const properties = parts.flatMap((one) => Object.entries(fieldsOf(one['properties'])));
    return {
      ...Object.fromEntries(parts.flatMap((one) => Object.entries(one))),
      ...(properties.length > 0 && { properties: Object.fromEntries(properties) }),
      required: parts.flatMap((one) => listOf(one['required'])),
    };
  }

  private ofType(schema: Fields, name: string, depth: number): Arbitrary<unknown> {
    const implied = 'properties' in schema ? 'object' : 'items' in schema ? 'array' : 'string';
    const type = [schema['type'] ?? implied].flat().find((one) => one !== 'null');
    // The summary names a type that does not exist.
    if (typeof type !== 'string' || !TYPES.includes(type)) return fc.constant(null);
    if (type === 'boolean') return fc.boolean();
    if (type === 'integer' || type === 'number') return numberOf(schema, type === 'integer');
    if (type === 'object') return this.object(schema, depth);
    if (type !== 'array') return stringOf(schema, name);
    const least = lengthIn(schema['minItems'], 0);
    const most = lengthIn(schema['maxItems'], MAX_LENGTH);
    const length = Math.min(Math.max(least, depth < MAX_DEPTH ? 1 : 0), most, 10);
    if (length === 0) return fc.constant([]);
    const item = this.arbitrary(schema['items'], name, depth + 1);
    return fc
      .array(item, { minLength: 3 * length, maxLength: 3 * length })
      .map((all) => [...new Map(all.map((one) => [JSON.stringify(one), one])).values(), ...all])
      // Distinct items come first, for `uniqueItems`.
      .map((all) => all.slice(0, length));
  }

  private object(schema: Fields, depth: number): Arbitrary<unknown> {
    const required = listOf(schema['required']);
    const entries = Object.entries(fieldsOf(schema['properties']))
      .filter(([, one]) => resolved(one, this.document)['readOnly'] !== true)
      .filter(([key]) => key !== '__proto__' && (depth < MAX_DEPTH || required.includes(key)))
      .toSorted(([a], [b]) => Number(required.includes(b)) - Number(required.includes(a)))
      .map(([key, one]) => [key, this.arbitrary(one, key, depth + 1)] as const);
    const requiredKeys = entries.map(([key]) => key).filter((key) => required.includes(key));
    return fc.record(Object.fromEntries(entries), { requiredKeys }).map((one) => ({ ...one }));
  }
}

const numberIn = (value: unknown) => (Number.isFinite(value) ? (value as number) : undefined);

const lengthIn = (value: unknown, fallback: number) =>
  Math.min(Math.max(0, Math.floor(numberIn(value) ?? fallback)), MAX_LENGTH);

function numberOf(schema: Fields, isInteger: boolean): Arbitrary<number> {
  const { minimum, maximum, exclusiveMinimum: above, exclusiveMaximum: below } = schema;
  const step = Math.abs(numberIn(schema['multipleOf']) ?? 1) || 1;
  const low = numberIn(above) ?? numberIn(minimum) ?? -Infinity;
  const high = numberIn(below) ?? numberIn(maximum) ?? Infinity;
  // OpenAPI 3.0 marks a bound as exclusive by `true`, 3.1 by giving the number there.
  const isOpen = (mark: unknown) => mark !== undefined && mark !== false;
  const first = isOpen(above) ? Math.floor(low / step) + 1 : Math.ceil(low / step);
  const last = isOpen(below) ? Math.ceil(high / step) - 1 : Math.floor(high / step);
  if (first > last) return fc.constant(isInteger ? low : (low + high) / 2);
  const start = Math.max(first, Math.min(1, last - 2));
  return few.map((n) => step * Math.min(start + n - 1, last));
}

function stringOf(schema: Fields, name: string): Arbitrary<string> {
  const { pattern, format } = schema;
  const [least, most] = [
    lengthIn(schema['minLength'], 0),
    lengthIn(schema['maxLength'], MAX_LENGTH),
  ];
  const suggested = /email|password|uuid|url$|(?<=^|_|[a-z](?=I))id$/i
    .exec(name)?.[0]
    .toLowerCase();
  const key = [format, suggested].find((one) => Object.hasOwn(FORMATS, String(one)));
  const make = FORMATS[String(key)] ?? ((n: number) => `text${n}`);
  const fit = (text: string) => (most === 0 ? '' : text.slice(-most).padStart(least, 'a'));
  const plain = few.map((n) => fit(make(n)));
  if (typeof pattern !== 'string' || (key !== undefined && key === format)) return plain;
  try {
    const matching = fc.stringMatching(new RegExp(pattern), { size: 'small' });
    const samples = fc.sample(matching, { seed: 1, numRuns: 30 });
    const fitting = samples.filter(({ length }) => length >= Math.max(least, 1) && length <= most);
    return fitting.length === 0 ? plain : fc.constantFrom(...fitting.slice(0, 3));
  } catch {
    // The pattern is invalid, or uses what fast-check cannot generate, such as a lookahead.
    return plain;
  }
}
