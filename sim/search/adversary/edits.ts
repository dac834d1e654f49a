/** The changes that turn a message into a lie. They know no field's name. */
import { isForkable } from '../../engine/index.ts';
import { isSignature, mutableCopy } from '../../faults/index.ts';
import type { Dice } from './dice.ts';

const PERCENT = {
  /** The outermost record says the most, but is only one of many in a message with evidence. */
  outermost: 40,
  /** Fields of a real message are more often plausible than a changed number or text. */
  crossover: 70,
  /** A value and its certificate must change together. */
  allFields: 50,
  /** So must the members of a certificate. */
  allMembers: 50,
};

type Fields = Record<string, unknown>;
type Part = Fields | unknown[];

/** Copies fields from a record of the donor, or else changes one number, text, flag or list. */
export function edit(message: object, donor: object | undefined, dice: Dice): void {
  const parts = partsIn(message);
  const part = dice.percent(PERCENT.outermost) ? (message as Fields) : dice.oneOf(parts);
  if (Array.isArray(part)) return editList(part, dice);
  const donors = partsIn(donor);
  const source = dice.percent(PERCENT.crossover)
    ? dice.anyOf(donors.filter(isRecord).filter((one) => differences(part, one).length > 0))
    : undefined;
  if (source === undefined) return editScalar(part, donors, dice);
  const keys = differences(part, source);
  const members = dice.percent(PERCENT.allMembers)
    ? parts.find((one): one is unknown[] => Array.isArray(one) && one.includes(part))
    : undefined;
  for (const key of dice.percent(PERCENT.allFields) ? keys : [dice.oneOf(keys)]) {
    for (const member of members ?? [part]) {
      if (isRecord(member) && key in member) member[key] = mutableCopy(source[key]);
    }
  }
}

function editList(list: unknown[], dice: Dice): void {
  if (list.length === 0) return;
  const place = dice.below(list.length);
  const change = dice.oneOf(['omit', 'empty', 'reverse', 'repeat']);
  if (change === 'omit') list.splice(place, 1);
  else if (change === 'empty') list.length = 0;
  else if (change === 'reverse') list.reverse();
  else list.push(mutableCopy(list[place]));
}

function editScalar(record: Fields, donors: readonly Part[], dice: Dice): void {
  const key = dice.anyOf(scalarKeysOf(record));
  if (key === undefined) return;
  const value = record[key];
  if (typeof value === 'number') record[key] = Math.max(0, value + dice.oneOf([1, -1]));
  if (typeof value === 'boolean') record[key] = !value;
  if (typeof value !== 'string') return;
  const scalars = donors.flatMap((one) => scalarKeysOf(one).map((name) => (one as Fields)[name]));
  const texts = scalars.filter((one) => typeof one === 'string' && one !== value);
  record[key] = dice.anyOf(texts) ?? `${value}x`;
}

function scalarKeysOf(part: Part): string[] {
  return Object.keys(part).filter(
    (key) => key !== 'type' && typeof (part as Fields)[key] !== 'object',
  );
}

/** The fields that both records have, with different values. */
function differences(record: Fields, other: Fields): string[] {
  return Object.keys(record).filter(
    (key) =>
      key !== 'type' && key in other && record[key] !== other[key] && !isSignature(record[key]),
  );
}

/** The records and lists in a value, outermost first. */
function partsIn(value: unknown, found: Part[] = []): Part[] {
  if (!Array.isArray(value) && !isRecord(value)) return found;
  found.push(value);
  for (const item of Object.values(value)) partsIn(item, found);
  return found;
}

function isRecord(value: unknown): value is Fields {
  if (typeof value !== 'object' || value === null) return false;
  return !Array.isArray(value) && !isForkable(value) && !isSignature(value);
}
