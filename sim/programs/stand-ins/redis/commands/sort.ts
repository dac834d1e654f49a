/** SORT and SORT_RO. */
import * as read from '../arguments.ts';
import { reads, writes } from '../command.ts';
import type { Call, Commands, Run } from '../server.ts';
import type { Database } from '../database.ts';
import { ReplyError } from '../reply.ts';

/** GET may be repeated. Every other option counts once. */
function sortOptions(words: readonly string[]) {
  const patterns: string[] = [];
  const others: string[] = [];
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? '';
    if (word.toUpperCase() === 'GET' && index + 1 < words.length)
      patterns.push(words[++index] ?? '');
    else if (/^(?:BY|STORE)$/i.test(word)) others.push(word, ...words.slice(++index, index + 1));
    else others.push(word);
  }
  const known = { BY: 1, LIMIT: 2, ASC: 0, DESC: 0, ALPHA: 0, STORE: 1 };
  return { patterns, given: read.options(others, known) };
}

/** Resolves a pattern: `#` is the member itself, `weight_*` a key, `user_*->name` a hash field. */
function lookUp(database: Database, pattern: string, member: string): string | null {
  if (pattern === '#') return member;
  const star = pattern.indexOf('*');
  if (star === -1) return null;
  const arrow = pattern.indexOf('->', star);
  const hasField = arrow !== -1 && arrow + 2 < pattern.length;
  const name = hasField ? pattern.slice(0, arrow) : pattern;
  const entry = database.find(name.slice(0, star) + member + name.slice(star + 1));
  if (hasField) {
    return entry?.type === 'hash' ? (entry.value.get(pattern.slice(arrow + 2)) ?? null) : null;
  }
  return entry?.type === 'string' ? entry.value : null;
}

function membersOf(database: Database, key: string): string[] {
  const entry = database.find(key);
  if (entry?.type === 'set') return [...entry.value];
  if (entry?.type === 'zset') return entry.value.ordered.map(({ member }) => member);
  return [...(database.read(key, 'list') ?? [])];
}

const textOrder = (one: string, other: string) => (one < other ? -1 : Number(one > other));

function sorted({ database }: Call, key: string, words: readonly string[]) {
  const { patterns, given } = sortOptions(words);
  const by = given.BY?.[0];
  const isAlpha = given.ALPHA !== undefined;
  const members = membersOf(database, key);
  if (by === undefined || by.includes('*')) {
    const weights = new Map(
      members.map((member) => {
        const text = by === undefined ? member : lookUp(database, by, member);
        const errorText = "ERR One or more scores can't be converted into double";
        return [member, isAlpha ? (text ?? '') : read.float(text ?? '0', errorText)];
      }),
    );
    const order = (one: string, other: string) => {
      const [a = 0, b = 0] = [weights.get(one), weights.get(other)];
      const difference =
        typeof a === 'number' && typeof b === 'number' ? a - b : textOrder(String(a), String(b));
      return difference || textOrder(one, other);
    };
    members.sort(order);
    if (given.DESC !== undefined) members.reverse();
  }
  const [offset = 0, count = -1] = (given.LIMIT ?? []).map((text) => read.integer(text));
  const first = Math.max(0, offset);
  const part = members.slice(first, count < 0 ? Infinity : first + count);
  const found =
    patterns.length === 0
      ? part
      : part.flatMap((member) => patterns.map((pattern) => lookUp(database, pattern, member)));
  return { found, target: given.STORE?.[0] };
}

const sort: Run = (call, key, ...words) => {
  const { found, target } = sorted(call, key, words);
  if (target === undefined) return found;
  call.database.delete(target);
  if (found.length > 0)
    call.database.put(
      target,
      'list',
      found.map((item) => item ?? ''),
    );
  return found.length;
};

const sortOnly: Run = (call, key, ...words) => {
  const { found, target } = sorted(call, key, words);
  if (target !== undefined) throw new ReplyError('ERR syntax error');
  return found;
};

export const sorting: Commands = {
  sort: writes(-2, sort),
  sort_ro: reads(-2, sortOnly),
};
