/**
 * Whether a lie has the form of true messages. A handler need not defend against data that a parser
 * would reject: a missing field, a value of another type, or an unknown kind of record.
 */
import { isForkable } from '../../engine/index.ts';
import type { Part } from './parts.ts';
import { isPlace, isSignature, NAMES_A_TYPE } from './structure.ts';

/** The lists of fields that records have had, by their text. */
type Layouts = Map<string, readonly string[]>;

/** What true messages have had at one path. */
interface Place {
  readonly types: Set<string>;
  readonly layouts: Layouts;
  /** One of its values was data, so the field does not name the kind of its record. */
  isData: boolean;
  count: number;
  /** Its values that may name a kind. */
  readonly codes: Set<unknown>;
}

/** A value in a message. `beside` are the fields of the record around it. */
interface Item {
  readonly path: string;
  readonly name: string;
  readonly value: unknown;
  readonly beside: readonly string[];
}

const WORD = /^(?:[A-Za-z_-]{3,}|[A-Z]+)$/;
/** A class may wrap its messages, and name their kinds `2`, `p1a` or `bft.vote/v1`. */
const CODE = /^(?!n\d+$|(?:.*\d){5})[\w.:/-]+$/;
/** A message of such a type is no envelope, so its codes are data. */
const NAMES_A_STEP = /propos|prepare|commit|vote|accept|promise|decide|echo|ready|view|round/i;
const NAMES_A_VALUE = /(?:value|digest|hash|block|decision|estimate)$/i;
const NAMES_A_NODE = /(?:author|sender|signer|from|replica|node|proposer|voter)(?:_?id)?$/i;
/** Each key of a table has a digit, as slots, nodes and digests do. So do a few fields. */
const DATA_KEY = /\d/;
const NUMBER_OR_NODE = /^n?\d+$/;
/** The type of a class's message that names none in a usual field. Any field may then do so. */
const UNTYPED = 'Message';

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
    const items = itemsIn(message);
    const codes = items.filter((item) => mayNameKind(item, message['type'], this.ofClass));
    const scopes = this.scopesOf(codes);
    for (const item of items) {
      const { path, value, beside } = item;
      const type = typeNameOf(value);
      for (const place of scopes.map((scope) => this.placeAt(scope + path))) {
        place.count++;
        place.types.add(exactTypeOf(item));
        if (type === 'record') withLayout(place.layouts, fieldsOf(value as Part));
      }
      if (codes.includes(item)) {
        const kind = kindIn(item);
        this.kinds.set(kind, withLayout(this.kinds.get(kind), beside));
        this.placeAt(path).codes.add(value);
      } else if (isWord(value)) this.placeAt(path).isData = true;
    }
  }

  /** With `allowsNewCodes`, a field that may as well be data can have any new value. */
  fits(message: Part, allowsNewCodes = false): boolean {
    const items = itemsIn(message);
    const isCode = (item: Item): boolean => {
      const place = this.places.get(item.path);
      if (!isWord(item.value) || place?.isData === true) return false;
      return !allowsNewCodes || namesKind(item, message) || place?.codes.has(item.value) === true;
    };
    const codes = items.filter(isCode);
    const isKnownIn = (scope: string, item: Item): boolean => {
      const place = this.places.get(scope + item.path);
      if (place?.types.has(exactTypeOf(item)) !== true) return false;
      const { value } = item;
      return typeNameOf(value) !== 'record' || hasLayout(place.layouts, fieldsOf(value as Part));
    };
    // The kind of a wrapped message is in a field that all of its type have.
    const all = this.places.get(String(message['type']))?.count;
    const always = codes.filter(({ path }) => this.places.get(path)?.count === all);
    return (
      this.scopesOf(always).every((scope) => items.every((item) => isKnownIn(scope, item))) &&
      codes.every((item) => hasLayout(this.kinds.get(kindIn(item)), item.beside))
    );
  }

  /** Whether the message does not fit, and has a field that may be its kind or just data. */
  doubts(message: Part): boolean {
    const isUnclear = (item: Item): boolean =>
      mayNameKind(item, message['type'], this.ofClass) && !namesKind(item, message);
    return itemsIn(message).some(isUnclear) && !this.fits(message);
  }

  /** In a class, a code outside all lists may name the kind of the whole message. */
  private scopesOf(codes: readonly Item[]): string[] {
    const outer = codes.filter(({ path }) => this.ofClass && !path.includes('*'));
    return ['', ...outer.map(({ path, value }) => `${path}=${String(value)} `)];
  }

  private placeAt(path: string): Place {
    if (!this.places.has(path))
      this.places.set(path, {
        types: new Set(),
        layouts: new Map(),
        isData: false,
        count: 0,
        codes: new Set(),
      });
    return this.places.get(path) as Place;
  }
}

const isWord = (value: unknown): boolean => typeof value === 'string' || typeof value === 'number';
const kindIn = ({ name, value }: Item): string => `${name}=${String(value)}`;

function namesKind({ name, value }: Item, message: Part): boolean {
  return NAMES_A_TYPE.test(name) || value === message['type'];
}

/** To take a kind for data would accuse a class that throws on an unknown kind. */
function mayNameKind({ name, value }: Item, type: unknown, ofClass: boolean): boolean {
  if (!isWord(value) || isPlace(name, value) || (ofClass && NAMES_A_VALUE.test(name))) return false;
  if (type === UNTYPED || name === '$body' || NAMES_A_TYPE.test(name)) return true;
  const mayBeWrapped = ofClass && !NAMES_A_STEP.test(String(type));
  if (mayBeWrapped && CODE.test(String(value)) && !NAMES_A_NODE.test(name)) return true;
  return typeof value === 'string' && (value === type || WORD.test(value));
}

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
