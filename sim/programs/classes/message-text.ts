/** A message in a story. Unlike the label of its event, it keeps every number of a long record. */
import { exactText, isObject } from '../../engine/index.ts';
import { withoutTags } from '../../support/values/index.ts';
import { bodyOf, type Envelope } from './messages.ts';

/** A longer value loses its nested parts. */
const LONGEST_VALUE = 60;
/** Inside such a value, a longer text is cut. It is mostly a digest or a signature. */
const LONGEST_NESTED_TEXT = 16;
const WRAPPER = /^(?:args|arguments|params|payload|body|\d+)$/;

/** `term=3 entries=[{term:2,…},{term:3,…}]`, also for `{ type, args }` and for a JSON text. */
export function messageText(envelope: Envelope): string {
  return partsOf(parsed(withoutTags(bodyOf(envelope))), envelope.type).join(' ');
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

/** The fields of a message's only record count as its own, also if a list of arguments has it. */
function partsOf(body: unknown, type: string): string[] {
  if (!isObject(body)) return [valueText(body)];
  const fields = Object.entries(body).filter(([name, value]) => name !== 'type' && value !== type);
  const [only, ...others] = fields;
  const record = only !== undefined && others.length === 0 ? recordIn(only) : null;
  if (record !== null) return Object.entries(record).map(fieldText);
  return Array.isArray(body) ? fields.map(([, value]) => valueText(value)) : fields.map(fieldText);
}

/** A short record keeps a name that says something, as in `ballot={round:7}`. */
function recordIn([name, value]: readonly [string, unknown]): object | null {
  if (!WRAPPER.test(name) && wholeText(value).length <= LONGEST_VALUE) return null;
  const record: unknown = Array.isArray(value) && value.length === 1 ? value[0] : value;
  const isRecord = isObject(record) && !Array.isArray(record);
  return isRecord && Object.keys(record).length > 0 ? record : null;
}

function fieldText([name, value]: readonly [string, unknown]): string {
  return `${name}=${valueText(value)}`;
}

function wholeText(value: unknown): string {
  return exactText(value ?? null).replaceAll(/\\?"/g, '');
}

function cut(text: string, longest: number): string {
  return text.length > longest ? `${text.slice(0, longest)}…` : text;
}

function valueText(value: unknown): string {
  const whole = wholeText(value);
  if (whole.length <= LONGEST_VALUE || !isObject(value)) return cut(whole, LONGEST_VALUE);
  if (Array.isArray(value)) return listText(value);
  const fields = Object.entries(value).map(([name, part]) => `${name}:${outline(part)}`);
  return `{${fields.join(',')}}`;
}

/** The first items that fit, and the number of the others. */
function listText(items: readonly unknown[]): string {
  const shown: string[] = [];
  for (const item of items) {
    const text = outline(item);
    if (shown.length > 0 && [...shown, text].join(',').length > LONGEST_VALUE) break;
    shown.push(text);
  }
  const more = items.length - shown.length;
  return `[${shown.join(',')}${more === 0 ? '' : `,…+${more}`}]`;
}

/** A value without the records and lists inside it. */
function outline(value: unknown): string {
  const whole = wholeText(value);
  if (whole.length <= LONGEST_NESTED_TEXT) return whole;
  if (!isObject(value)) return typeof value === 'string' ? cut(whole, LONGEST_NESTED_TEXT) : whole;
  if (Array.isArray(value)) return `[…+${value.length}]`;
  const fields = Object.entries(value);
  const plain = fields.filter(([, part]) => !isObject(part));
  const texts = plain.map(([name, part]) => `${name}:${outline(part)}`);
  return `{${[...texts, ...(plain.length < fields.length ? ['…'] : [])].join(',')}}`;
}
