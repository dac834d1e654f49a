/**
 * The messages of one story, with the fields that decide. A long message must lose parts, and only
 * the others of its type, and the violation, show which of them matter.
 */
import { isObject, type StoryMessage } from '../engine/index.ts';
import { isSignature } from '../faults/index.ts';
import { cut, fieldsOf, fieldText, LONGEST_VALUE, wholeText, type Field } from './message-text.ts';
import type { Envelope } from './messages.ts';

/** The values that one path has in a message. A path through a list has one for each item. */
interface Column {
  /** `proof[].round` */
  readonly path: string;
  readonly values: string[];
  /** By value: whether the usual text of its field shows it. */
  readonly shown: boolean[];
}

interface Part extends Field {
  readonly whole: string;
  readonly text: string;
  readonly columns: readonly Column[];
}

/** For each path or field: the number of messages with each value. */
type Counts = Map<string, Map<string, number>>;

/** What the distinct messages of one type have. */
interface Comparison {
  readonly size: number;
  readonly columns: Counts;
  readonly fields: Counts;
  /** The paths whose values differ within one list. */
  readonly mixed: Set<string>;
  readonly violation: string;
}

/** The most paths that are added to a message. */
const MOST_ADDED = 4;
/** A longer message loses the long fields that hardly change. */
const LONG_MESSAGE = 120;
/** A story cuts a longer one at its end, whatever stands there. */
const LONGEST_MESSAGE = 280;
const LONG_FIELD = 30;
/** A digest, a signature or a timestamp, which a reader cannot follow. */
const OPAQUE = /^(?:[\w+/=-]{24,}|-?\d{7,})$/;

/** One text for each message. `violation` is the message of the story's violation, or empty. */
export function messageTexts(messages: readonly StoryMessage[], violation: string): string[] {
  const byType = new Map<string, Map<string, Part[]>>();
  const all = messages.map(({ message, sender }) => {
    const { type } = message as Envelope;
    const distinct = byType.get(type) ?? new Map<string, Part[]>();
    const whole = wholeText(message);
    const parts = distinct.get(whole) ?? fieldsOf(message as Envelope).map(partOf);
    byType.set(type, distinct.set(whole, parts));
    return { type, sender, parts };
  });
  const comparisons = new Map(
    [...byType].map(([type, distinct]) => [type, compare([...distinct.values()], violation)]),
  );
  const firstWith = new Map<string, Part[]>();
  return all.map(({ type, sender, parts }) => {
    // The signer matters only if another node has passed the message on.
    const told = parts.filter(({ value }) => !isSignature(value) || value.signer !== sender);
    const text = textOf(told, comparisons.get(type) as Comparison);
    const first = firstWith.get(`${sender} ${type} ${text}`) ?? parts;
    firstWith.set(`${sender} ${type} ${text}`, first);
    return [text, differenceOf(parts, first)].filter(Boolean).join(' ');
  });
}

function partOf(field: Field): Part {
  const shownPaths = new Set<string>();
  const text = fieldText(field, shownPaths);
  const columns = new Map<string, Column>();
  function visit(value: unknown, place: string, path: string, isInShown: boolean): void {
    const isShown = isInShown || shownPaths.has(place);
    if (!isObject(value)) {
      const column = columns.get(path) ?? { path, values: [], shown: [] };
      column.values.push(wholeText(value));
      column.shown.push(isShown);
      columns.set(path, column);
      return;
    }
    for (const [key, inner] of Object.entries(value)) {
      visit(
        inner,
        `${place}.${key}`,
        Array.isArray(value) ? `${path}[]` : `${path}.${key}`,
        isShown,
      );
    }
  }
  visit(field.value, '', field.name, false);
  return { ...field, whole: wholeText(field.value), text, columns: [...columns.values()] };
}

function compare(messages: readonly (readonly Part[])[], violation: string): Comparison {
  const [columns, fields]: [Counts, Counts] = [new Map(), new Map()];
  const mixed = new Set<string>();
  function count(counts: Counts, key: string, value: string): void {
    const ofKey = counts.get(key) ?? new Map<string, number>();
    counts.set(key, ofKey.set(value, (ofKey.get(value) ?? 0) + 1));
  }
  for (const part of messages.flat()) {
    count(fields, part.name, part.whole);
    for (const { path, values } of part.columns) {
      count(columns, path, [...new Set(values)].join());
      if (new Set(values).size > 1) mixed.add(path);
    }
  }
  return { size: messages.length, columns, fields, mixed, violation };
}

function textOf(parts: readonly Part[], comparison: Comparison): string {
  const added = addedColumns(parts, comparison);
  const omitted = new Set<Part>();
  const text = (): string =>
    parts
      .flatMap((part) => [
        omitted.has(part) ? `${part.name}=…` : part.text,
        ...part.columns.filter((one) => added.includes(one)).map(columnText),
      ])
      .join(' ');
  const long = parts
    .filter((part) => part.text.length > LONG_FIELD)
    .toSorted((a, b) => b.text.length - a.text.length);
  for (const part of long.filter((one) => isUsual(one, comparison))) {
    if (text().length > LONG_MESSAGE) omitted.add(part);
  }
  for (const part of long) if (text().length > LONGEST_MESSAGE) omitted.add(part);
  return text();
}

/** The hidden paths that the violation quotes, and then those that differ, the outer ones first. */
function addedColumns(parts: readonly Part[], comparison: Comparison): Column[] {
  const { size, columns, mixed } = comparison;
  const differs = ({ path, values }: Column): boolean =>
    mixed.has(path) || (columns.get(path)?.get([...new Set(values)].join()) ?? 0) < size;
  const isHidden = ({ path, shown }: Column): boolean =>
    mixed.has(path) ? shown.includes(false) : !shown.includes(true);
  const isOpaque = ({ values }: Column): boolean => values.some((one) => OPAQUE.test(one));
  const all = parts.flatMap((part) => part.columns);
  const rankOf = (column: Column): number =>
    isQuoted(column, comparison) ? 0 : column.path.split('.').length;
  const known = new Set(all.filter((one) => !isHidden(one)).map(contentOf));
  return all
    .filter((one) => isHidden(one) && (rankOf(one) === 0 || (differs(one) && !isOpaque(one))))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .filter((one) => !known.has(contentOf(one)) && known.add(contentOf(one)))
    .slice(0, MOST_ADDED);
}

/** Columns with equal content say one thing. Equal numbers do so only under equal names. */
function contentOf({ path, values }: Column): string {
  const name = values.some((one) => Number.isNaN(Number(one))) ? '' : path.split('.').at(-1);
  return `${name} ${values.join()}`;
}

function isQuoted({ values }: Column, { violation }: Comparison): boolean {
  const plain = violation.replaceAll('\\"', '');
  return values.some((value) => plain.includes(`"${value}"`));
}

function isUsual(part: Part, comparison: Comparison): boolean {
  const same = comparison.fields.get(part.name)?.get(part.whole) ?? 0;
  const isMost = same > 1 && 2 * same > comparison.size;
  return isMost && !part.columns.some((one) => isQuoted(one, comparison));
}

/** Two messages of one sender must not read alike, so the later one gets a path that differs. */
function differenceOf(parts: readonly Part[], first: readonly Part[]): string {
  if (parts === first) return '';
  const columns = first.flatMap((part) => part.columns);
  const before = new Map(columns.map(({ path, values }) => [path, values.join()]));
  for (const { path, values } of parts.flatMap((part) => part.columns)) {
    const [now, old = ''] = [values.join(), before.get(path)];
    if (now === old) continue;
    let equal = 0;
    while (now[equal] === old[equal]) equal++;
    const start = equal < LONGEST_VALUE ? 0 : equal - LONG_FIELD;
    return `(another ${path}: ${start > 0 ? '…' : ''}${cut(now.slice(start), LONGEST_VALUE)})`;
  }
  return '';
}

/** `proof[].node=n1,n2,n2` */
function columnText({ path, values }: Column): string {
  return `${path}=${cut(values.join(), LONGEST_VALUE)}`;
}
