/** A message in a story. Unlike the label of its event, it keeps every number of a long record. */
import { exactText, isObject } from '../engine/index.ts';
import { withoutTags } from '../support/values/index.ts';
import { bodyOf, type Envelope } from './messages.ts';

/** A longer value loses its nested parts. */
export const LONGEST_VALUE = 60;
/** Inside such a value, a longer text is cut. It is mostly a digest or a signature. */
const LONGEST_NESTED_TEXT = 16;
const WRAPPER = /^(?:args|arguments|params|payload|body|\d+)$/;

export interface Field {
  /** An item of a list has its position here. */
  readonly name: string;
  readonly value: unknown;
  readonly isNamed: boolean;
}

/** `term=3 entries=[{term:2,…},{term:3,…}]`, also for `{ type, args }` and for a JSON text. */
export function messageText(envelope: Envelope): string {
  return fieldsOf(envelope)
    .map((field) => fieldText(field, new Set()))
    .join(' ');
}

/** The fields of a message's only record count as its own, also if a list of arguments has it. */
export function fieldsOf(envelope: Envelope): Field[] {
  const body = parsed(withoutTags(bodyOf(envelope)));
  if (!isObject(body)) return [{ name: 'body', value: body, isNamed: false }];
  const { type } = envelope;
  const fields = Object.entries(body).filter(([name, value]) => name !== 'type' && value !== type);
  const [only, ...others] = fields;
  const record = only !== undefined && others.length === 0 ? recordIn(only) : null;
  const isNamed = record !== null || !Array.isArray(body);
  const entries: [string, unknown][] = record === null ? fields : Object.entries(record);
  return entries.map(([name, value]) => ({ name, value, isNamed }));
}

function parsed(body: unknown): unknown {
  if (typeof body !== 'string') return body;
  try {
    const value: unknown = JSON.parse(body);
    return isObject(value) ? value : body;
  } catch {
    return body;
  }
}

/** A short record keeps a name that says something, as in `ballot={round:7}`. */
function recordIn([name, value]: readonly [string, unknown]): object | null {
  if (!WRAPPER.test(name) && wholeText(value).length <= LONGEST_VALUE) return null;
  const record: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value;
  const isRecord = isObject(record) && !Array.isArray(record);
  return isRecord && Object.keys(record).length > 0 ? record : null;
}

/** Adds to `shown` the places of the parts that the text has whole, such as `.0.term`. */
export function fieldText({ name, value, isNamed }: Field, shown: Set<string>): string {
  return `${isNamed ? `${name}=` : ''}${valueText(value, shown)}`;
}

export function wholeText(value: unknown): string {
  return exactText(value ?? null).replaceAll(/\\?"/g, '');
}

export function cut(text: string, longest: number): string {
  return text.length > longest ? `${text.slice(0, longest)}…` : text;
}

function valueText(value: unknown, shown: Set<string>): string {
  const whole = wholeText(value);
  if (whole.length <= LONGEST_VALUE || !isObject(value)) {
    shown.add('');
    return cut(whole, LONGEST_VALUE);
  }
  if (Array.isArray(value)) return listText(value, shown);
  const fields = Object.entries(value).map(
    ([name, part]) => `${name}:${outline(part, `.${name}`, shown)}`,
  );
  return `{${fields.join(',')}}`;
}

/** The first items that fit, and the number of the others. */
function listText(items: readonly unknown[], shown: Set<string>): string {
  const texts: string[] = [];
  for (const [index, item] of items.entries()) {
    const ofItem = new Set<string>();
    const text = outline(item, `.${index}`, ofItem);
    if (index > 0 && [...texts, text].join(',').length > LONGEST_VALUE) break;
    texts.push(text);
    for (const place of ofItem) shown.add(place);
  }
  const more = items.length - texts.length;
  return `[${texts.join(',')}${more === 0 ? '' : `,…+${more}`}]`;
}

/** A value without the records and lists inside it. */
function outline(value: unknown, place: string, shown: Set<string>): string {
  const whole = wholeText(value);
  if (whole.length <= LONGEST_NESTED_TEXT || !(isObject(value) || typeof value === 'string')) {
    shown.add(place);
    return whole;
  }
  if (!isObject(value)) return cut(whole, LONGEST_NESTED_TEXT);
  if (Array.isArray(value)) return `[…+${value.length}]`;
  const fields = Object.entries(value);
  const plain = fields.filter(([, part]) => !isObject(part));
  const texts = plain.map(([name, part]) => `${name}:${outline(part, `${place}.${name}`, shown)}`);
  return `{${[...texts, ...(plain.length < fields.length ? ['…'] : [])].join(',')}}`;
}
