/** Which data a statement, command or call reads or writes, as far as its text tells. */
import type { DecodedMessage } from '../../programs/wire/index.ts';

export interface Touch {
  /** Tables, the key of a Redis command, or the path of a call. */
  readonly places: readonly string[];
  /** The values that select its rows. None: it may touch any. */
  readonly keys: readonly string[];
  readonly isWrite: boolean;
}

const TABLE = /\b(?:from|into|join|(?<!\b(?:for|do) )update) +(?:"?\w+"?\.)?"?(\w+)/gi;
const VALUE = /\$(\d+)|'([^']*)'|(?<![\w$.])(\d+)\b/g;
const REDIS_READ = new RegExp(
  '^(?:(?:H|M|HM)?GET\\w*(?<!SET|DEL)|H?EXISTS|P?TTL|TYPE|WATCH|ZSCORE|H?KEYS|HVALS|LINDEX|' +
    '\\w+(?:LEN|CARD)|(?!ZREM)\\w+RANGE\\w*|\\w*MEMBERS?|\\w?SCAN)$',
);

export function touchOf({ statement, name, text }: DecodedMessage): Touch | undefined {
  if (statement === undefined) {
    const words = text().split(' ');
    const place = words[name.startsWith('EVAL') ? 3 : 1]?.replace(/\?.*/, '');
    return place === undefined
      ? undefined
      : { places: [place], keys: [], isWrite: !REDIS_READ.test(name) };
  }
  const sql = statement.text.replaceAll(/\s+/g, ' ');
  const places = [...sql.matchAll(TABLE)].map(([, table = '']) => table.toLowerCase());
  if (places.length === 0) return undefined;
  const [, selecting = ''] = /\b(?:where|values)\b(.*?)(?:\b(?:limit|offset)\b|$)/i.exec(sql) ?? [];
  const keys = [...selecting.matchAll(VALUE)].flatMap(
    ([, number, quoted, plain]) =>
      quoted ?? plain ?? statement.parameters[Number(number) - 1] ?? [],
  );
  return { places, keys, isWrite: /\b(?:insert|delete|merge|(?<!\bfor )update)\b/i.test(sql) };
}

/** 1 if both name the same row or key, less if that is only possible, 0 if they are unrelated. */
export function overlapOf(a: Touch | undefined, b: Touch | undefined): number {
  if (!a || !b || !a.places.some((place) => b.places.includes(place))) return 0;
  const fewest = Math.min(a.keys.length, b.keys.length);
  if (fewest === 0) return a.keys.length === b.keys.length ? 1 : 0.5;
  // An INSERT names a row by its id, and a later statement may select it by a column's default.
  return Math.max(a.keys.filter((key) => b.keys.includes(key)).length / fewest, 0.1);
}
