/** Makes a reason or a warning from the row of its code. */
import { formatDuration } from '../support/values/index.ts';
import type { Feature, Features } from './features.ts';
import type { Templated } from './row.ts';
import { rowOf, ROWS, type Code, type CodeWith } from './table.ts';
import { fitted } from './template.ts';

type Value = string | number | readonly string[];

/** Programs compare `code` and read `data`. The wording of `message` may change. */
export interface Reason {
  readonly code: Code;
  readonly data: Readonly<Record<string, Value>>;
  readonly message: string;
}

/** For users' programs. An editor completes today's codes, and a later release may add others. */
export interface OpenReason extends Omit<Reason, 'code'> {
  readonly code: Code | (string & {});
}

/** The names in braces. `{leader}` is the syntax of scenarios. */
type Fields<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? Exclude<Name, `${string} ${string}` | 'leader'> | Fields<Rest>
  : never;

type PartsOf<One extends Code> = (typeof ROWS)[One] extends Templated
  ? ItemsOf<(typeof ROWS)[One], 'message'> | ItemsOf<(typeof ROWS)[One], 'remedies'>
  : never;

type ItemsOf<Of, Key extends string> =
  Of extends Record<Key, readonly (infer Item)[]> ? Item : never;

type TextOf<One> = One extends { text: infer Text } ? Text : One;

type ReplacedBy<One> = One extends { instead: infer Texts } ? keyof Texts : never;

/** The features on which these parts depend. */
type Asked<Parts> = Feature &
  (ItemsOf<Parts, 'with'> | ItemsOf<Parts, 'without'> | ReplacedBy<Parts>);

/** The compiler asks for features only if the row depends on some. */
type FeaturesFor<Parts> = [Asked<Parts>] extends [never] ? [] : [Pick<Features, Asked<Parts>>];

export function reason<One extends CodeWith<Templated>>(
  code: One,
  given: Record<Fields<TextOf<PartsOf<One>>>, Value> & Reason['data'],
  ...[features]: FeaturesFor<PartsOf<One>>
): Reason {
  const { template, timeout } = fitted(ROWS[code], features ?? {});
  const data: Reason['data'] = { ...given, ...timeout };
  const message = template.replaceAll(/\{(\w+)\}/g, (text, name: string) => {
    const value = data[name] ?? text;
    if (typeof value === 'object') return value.join(', ');
    return name.endsWith('Ms') ? formatDuration(Math.round(1000 * Number(value))) : String(value);
  });
  return { code, data, message };
}

export function described(code: Code, message: string, data: Reason['data'] = {}): Reason {
  return { code, data, message };
}

/** The one rule for what keeps a test without a failure from passing. */
export function preventsPass({ code, data }: Reason, isStrict = false): boolean {
  const { grade } = rowOf(code);
  if (grade === 'untested' || (grade === 'if-asked' && data['asked'] !== undefined)) return true;
  return isStrict && grade !== 'note';
}

/** The same reason, about something that the user has written. See the grade `if-asked`. */
export function askedBy(given: Reason, ...asked: readonly string[]): Reason {
  return { ...given, data: { ...given.data, asked } };
}

export function messagesOf(reasons: readonly Reason[]): string[] {
  return reasons.map(({ message }) => message);
}

/** The reason as a search of one run gives it. What that run lacks, the next may have. */
export function ofSingleRun(given: Reason): Reason {
  const { code, data, message } = given;
  if (!rowOf(code).variesByRun) return given;
  return { code, data, message: `${message}; but first allow more runs: the search made only one` };
}
