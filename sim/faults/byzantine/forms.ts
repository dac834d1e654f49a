/**
 * Whether a lie has the fields and types of true messages. A handler need not defend against data
 * that a parser would reject. This only withholds lies: one that fits may still be malformed.
 */
import { isForkable } from '../../engine/index.ts';
import type { Part } from './parts.ts';
import { isSignature, NAMES_A_TYPE } from './structure.ts';

/** The lists of fields that records have had, by their text. */
type Layouts = Map<string, readonly string[]>;

/** What true messages have had at one path. */
interface Place {
  readonly types: Set<string>;
  readonly layouts: Layouts;
  /** One of its values was data, so the field does not name the kind of its record. */
  isData: boolean;
}

/** A value in a message. `beside` are the fields of the record around it. */
interface Item {
  readonly path: string;
  readonly name: string;
  readonly value: unknown;
  readonly beside: readonly string[];
}

const WORD = /^(?:[A-Za-z_-]{3,}|[A-Z]+)$/;
/** Each key of a table has a digit, as slots, nodes and digests do. So do a few fields. */
const DATA_KEY = /\d/;
const NUMBER_OR_NODE = /^n?\d+$/;

export class Forms {
  private readonly places = new Map<string, Place>();
  /** By a field and its value: the layouts of the records of that kind, anywhere. */
  private readonly kinds = new Map<string, Layouts>();
  private readonly ofClass: boolean;

  constructor(messages: readonly Part[] = [], ofClass = false) {
    this.ofClass = ofClass;
    for (const message of messages) this.add(message);
  }

  add(message: Part): void {
    for (const item of itemsIn(message)) {
      const { path, value, beside } = item;
      const place = this.placeAt(path);
      place.types.add(exactTypeOf(item));
      if (typeNameOf(value) === 'record') withLayout(place.layouts, fieldsOf(value as Part));
      if (!isWord(value)) continue;
      const kind = kindIn(item);
      if (this.isKind(item, message))
        this.kinds.set(kind, withLayout(this.kinds.get(kind), beside));
      else place.isData = true;
    }
  }

  fits(message: Part): boolean {
    return itemsIn(message).every((item) => {
      const { path, value, beside } = item;
      const place = this.places.get(path);
      if (place?.types.has(exactTypeOf(item)) !== true) return false;
      if (typeNameOf(value) === 'record') return hasLayout(place.layouts, fieldsOf(value as Part));
      return !isWord(value) || place.isData || hasLayout(this.kinds.get(kindIn(item)), beside);
    });
  }

  /** Only a class can say what its parser accepts. So a protocol gets no new word in any field. */
  private isKind({ name, value }: Item, message: Part): boolean {
    if (NAMES_A_TYPE.test(name) || value === message['type']) return true;
    return !this.ofClass && typeof value === 'string' && WORD.test(value);
  }

  private placeAt(path: string): Place {
    const place = this.places.get(path) ?? { types: new Set(), layouts: new Map(), isData: false };
    this.places.set(path, place);
    return place;
  }
}

const isWord = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number';
const kindIn = ({ name, value }: Item): string => `${name}=${String(value)}`;

function itemsIn(message: Part): Item[] {
  const items: Item[] = [];
  const visit = (item: Item): void => {
    items.push(item);
    const { path, value } = item;
    const type = typeNameOf(value);
    if (type !== 'list' && type !== 'record') return;
    const beside = isTuple(item) ? Object.keys(value as Part) : fieldsOf(value as Part);
    for (const [key, inner] of Object.entries(value as Part)) {
      const field = beside.includes(key) ? key : '*';
      visit({ path: `${path}.${field}`, name: field, value: inner, beside });
    }
  };
  visit({ path: String(message['type']), name: '', value: message, beside: [] });
  return items;
}

/** A whole message or a list of mixed types, whose items differ in their meaning. */
function isTuple({ name, value }: Item): boolean {
  if (!Array.isArray(value)) return false;
  return name === '$body' || value.some((one) => typeof one !== typeof value[0]);
}

/** With the length of a tuple, and what an encoded value such as a `Map` is to its class. */
function exactTypeOf(item: Item): string {
  const type = typeNameOf(item.value);
  if (isTuple(item)) return `tuple of ${(item.value as unknown[]).length}`;
  if (type !== 'record') return type;
  const { $: tag, value: content } = item.value as Part;
  if (tag === 'bigint' && !/^-?\d+$/.test(String(content))) return 'string';
  return typeof tag === 'string' ? tag : type;
}

function fieldsOf(record: Part): string[] {
  const keys = Object.keys(record);
  // A single key may name a kind, as in `{ p1a: body }`.
  const isData = (key: string): boolean =>
    (keys.length === 1 ? NUMBER_OR_NODE : DATA_KEY).test(key);
  return keys.every(isData) ? [] : keys;
}

function typeNameOf(value: unknown): string {
  if (value === null) return 'null';
  if (typeof value !== 'object') return typeof value;
  if (Array.isArray(value)) return 'list';
  return isSignature(value) || isForkable(value) ? 'opaque' : 'record';
}

function withLayout(layouts: Layouts | undefined, fields: readonly string[]): Layouts {
  return (layouts ?? new Map()).set(fields.join(), fields);
}

/** Whether these are all the fields of some true record, and perhaps more. */
function hasLayout(layouts: Layouts | undefined, fields: readonly string[]): boolean {
  return [...(layouts?.values() ?? [])].some((one) => one.every((name) => fields.includes(name)));
}
