/** An edit that knows no field's name, and leaves all signatures as they are. */
import type { Forger } from '../forger.ts';
import { partsIn, type Part } from '../parts.ts';
import { mutableCopy } from '../signing.ts';
import { isSignature, isTypeField, listsOf } from '../structure.ts';
import { nearby } from './values.ts';

const PERCENT = {
  /** The outermost record says the most, but is only one of many in a message with evidence. */
  outermost: 40,
  /** Only a message of the same type has an older certificate in the same field. */
  sameType: 50,
  /** Fields of a real message are more often plausible than a changed number, text or list. */
  crossover: 70,
  /** A value and its certificate must change together. */
  allFields: 50,
  /** So must the members of a certificate. */
  allMembers: 50,
};

type Fields = Record<string, unknown>;

/** Copies fields from a record of another message, or else changes one value. */
export function splice(forger: Forger, truth: Part): Part {
  if (!('type' in truth)) return truth;
  const message = mutableCopy(truth);
  const part = forger.percent(PERCENT.outermost) ? message : forger.oneOf(partsIn(message));
  const alike = forger.percent(PERCENT.sameType) ? forger.seen.ofType(truth) : [];
  const donors = partsIn(forger.oneOf(alike.length > 0 ? alike : forger.seen.said)?.message);
  const source = forger.percent(PERCENT.crossover)
    ? forger.oneOf(donors.filter((one) => differences(part as Part, one).length > 0))
    : undefined;
  if (source === undefined) changeOne(forger, part as Fields, donors);
  else copyFields(forger, message, part as Fields, source);
  return message;
}

function copyFields(forger: Forger, message: Part, part: Fields, source: Part): void {
  const keys = differences(part, source);
  const members = forger.percent(PERCENT.allMembers)
    ? listsOf(message).find(({ value }) => value.includes(part))?.value
    : undefined;
  for (const key of forger.percent(PERCENT.allFields) ? keys : [forger.oneOf(keys) as string]) {
    for (const member of (members ?? [part]) as Fields[]) {
      if (member?.[key] !== undefined) member[key] = mutableCopy(source[key]);
    }
  }
}

/** A text may come from a field of another name, as the id of a block does for a parent. */
function changeOne(forger: Forger, record: Fields, donors: readonly Part[]): void {
  const key = forger.oneOf(simpleKeysOf(record));
  if (key === undefined) return;
  const value = record[key];
  const others = donors.flatMap((one) => simpleKeysOf(one).map((name) => one[name]));
  const texts = others.filter((one) => typeof one === 'string' && one !== value);
  const text = typeof value === 'string' ? forger.oneOf(texts) : undefined;
  record[key] = mutableCopy(text ?? nearby(forger, key, value));
}

function simpleKeysOf(part: Part): string[] {
  const isSimple = (value: unknown): boolean => typeof value !== 'object' || Array.isArray(value);
  return Object.keys(part).filter((key) => !isTypeField(key) && isSimple(part[key]));
}

/** The fields that both records have, with different values of one type. */
function differences(record: Part, other: Part): string[] {
  return Object.keys(record).filter((key) => {
    const own = record[key];
    const theirs = other[key];
    if (isTypeField(key) || theirs === undefined || own === theirs || isSignature(own))
      return false;
    return own === null || theirs === null || typeof own === typeof theirs;
  });
}
