/** What an event has changed in the state of a protocol that has no words for it. */
import { exactJson, isObject, type World } from '../../../engine/index.ts';
import { list } from '../../../faults/index.ts';
import { withoutTags } from '../../../support/values/index.ts';
import { nestedText, own, pathText } from '../../../trace/index.ts';

export type Fields = Readonly<Record<string, unknown>>;
type Path = readonly (string | number)[];

/** The most characters of a state. Copying a larger one after each event would slow the run. */
const LARGEST_STATE = 20_000;
/** Of a longer value, only the parts that have changed are shown. */
const WHOLE_LENGTH = 30;
const VALUE_LENGTH = 90;
const MOST_FIELDS = 5;

/** A copy of the fields that the story follows. Null if the state is too large. */
export function fieldsOf({ protocol }: World, state: object, isUsers: boolean): Fields | null {
  const { durable }: { durable: readonly string[] } = protocol;
  const all = Object.entries(state);
  // The other fields of a built-in protocol would mean nothing to a reader.
  const known = isUsers ? all : all.filter(([name]) => durable.includes(name));
  const shown = Object.fromEntries(protocol.isClass ? ofClass(known) : known);
  const json = exactJson(own(shown));
  return json.length > LARGEST_STATE ? null : (JSON.parse(json) as Fields);
}

/** The fields of the host begin with `$`. */
function ofClass(fields: readonly [string, unknown][]): [string, unknown][] {
  return fields
    .map(([name, value]): [string, unknown] =>
      name === '$disk' ? ['disk', withoutTags(value)] : [name, value],
    )
    .filter(([name]) => !name.startsWith('$'));
}

/** Durable fields come first, because a protocol's safety rests on them. */
export function fieldChanges(world: World, before: Fields, now: Fields): string[] {
  const { durable }: { durable: readonly string[] } = world.protocol;
  const names = [...new Set([...durable, ...Object.keys(before), ...Object.keys(now)])];
  // A class has chosen which fields it shows.
  const hasTallies = durable.length > 0 && world.protocol.isClass !== true;
  const isTally = (name: string): boolean =>
    hasTallies &&
    !durable.includes(name) &&
    [before[name], now[name]].every((value) => isByNode(world, value));
  const all = names
    .filter((name) => !isTally(name))
    .flatMap((name) => differences([name], before[name], now[name]));
  const written = all
    .filter(({ value }) => value !== undefined)
    .map(
      ({ path, value }) =>
        `${pathText(path)}=${nestedText(value, VALUE_LENGTH)}${positionText(world, path)}`,
    );
  const removed = all.filter(({ value }) => value === undefined).map(({ path }) => pathText(path));
  return [
    ...(written.length === 0 ? [] : [`sets ${firstOf(written).join(', ')}`]),
    ...(removed.length === 0 ? [] : [`drops ${list(firstOf(removed))}`]),
  ];
}

/** Names the position of a class's decision, because a violation counts those from 1. */
function positionText({ protocol }: World, [name, index]: Path): string {
  const isDecision = protocol.isClass === true && name === 'decisions';
  return isDecision && typeof index === 'number' ? ` (position ${index + 1})` : '';
}

function firstOf(texts: readonly string[]): readonly string[] {
  const more = texts.length - MOST_FIELDS;
  return more <= 0 ? texts : [...texts.slice(0, MOST_FIELDS), `${more} more`];
}

/** A table by node holds received votes, which the story shows as messages. */
function isByNode({ nodeIds }: World, value: unknown): boolean {
  if (!isObject(value) || Array.isArray(value)) return false;
  return Object.keys(value).every((key) => nodeIds.includes(key));
}

interface Difference {
  readonly path: Path;
  /** Undefined if it was removed. */
  readonly value: unknown;
}

function differences(path: Path, before: unknown, now: unknown): Difference[] {
  if (JSON.stringify(before) === JSON.stringify(now)) return [];
  const whole = [{ path, value: now }];
  if (!isObject(before) || !isObject(now)) return whole;
  if (Array.isArray(before) !== Array.isArray(now)) return whole;
  if (nestedText(now, Infinity).length <= WHOLE_LENGTH) return whole;
  const old = new Map(Object.entries(before));
  const current = new Map(Object.entries(now));
  const parts = [...new Set([...old.keys(), ...current.keys()])].flatMap((key) => {
    const step = Array.isArray(now) ? Number(key) : key;
    return differences([...path, step], old.get(key), current.get(key));
  });
  // One record reads better than several of its fields, each with its path.
  return parts.length > 1 && nestedText(now, Infinity).length <= VALUE_LENGTH ? whole : parts;
}
