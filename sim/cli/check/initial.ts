/** Parses `schism check --initial` into the value that the model expects. */
import { EdnError, elementsOf, firstEdn, parseExactly } from '../../history/formats/index.ts';
import type { History, Value } from '../../history/index.ts';
import { UsageError } from '../terminal/index.ts';

interface Kind {
  readonly expected: string;
  readonly fits: (value: Value) => boolean;
}

const list: Kind = { expected: 'a list as JSON', fits: Array.isArray };
const nothing: Kind = { expected: 'no initial value for this model', fits: () => false };

/** The initial values that each model accepts. Models that are not listed accept any value. */
const kinds: Readonly<Record<string, Kind>> = {
  counter: { expected: 'a whole number', fits: isWhole },
  set: list,
  queue: list,
  'unordered-queue': list,
  'list-append': list,
  bank: nothing,
  accounts: {
    expected: 'balances such as {"a":10}',
    fits: (value) =>
      typeof value === 'object' && value !== null && Object.values(value).every(isWhole),
  },
  'unique-ids': nothing,
  mutex: nothing,
  'fenced-lock': nothing,
};

/**
 * Parses JSON, an EDN collection or plain text; `nil` is null. Returns undefined for the model's
 * default.
 */
export function initialOf(
  text: string | undefined,
  modelName: string,
  history: History,
): Value | undefined {
  if (text === undefined) return undefined;
  const given = valueOf(text);
  const value = modelName === 'set' ? (elementsOf(given) ?? given) : given;
  if (modelName === 'append-string' && typeof value !== 'string') return text;
  const kind = kinds[modelName];
  if (kind === undefined || kind.fits(value)) {
    return modelName === 'accounts' ? byAccount(value as Record<string, Value>, history) : value;
  }
  throw new UsageError(`--initial ${text}: expected ${kind.expected}, ${modelName}`);
}

/** JSON has no keywords, so `a` matches the account `:a` if the history has one. */
function byAccount(balances: Readonly<Record<string, Value>>, history: History): Value {
  const read = new Set(history.flatMap(({ output }) => Object.keys(output ?? {})));
  const nameOf = (name: string): string =>
    !read.has(name) && read.has(`:${name}`) ? `:${name}` : name;
  return Object.fromEntries(Object.entries(balances).map(([name, held]) => [nameOf(name), held]));
}

function isWhole(value: unknown): boolean {
  return Number.isSafeInteger(value) || typeof value === 'bigint';
}

function valueOf(text: string): Value {
  if (text === 'nil') return null;
  try {
    return parseExactly(text) as Value;
  } catch {
    return /^[[({#]/.test(text) ? collectionOf(text) : text;
  }
}

function collectionOf(text: string): Value {
  try {
    return firstEdn(text, 1).values[0] ?? null;
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    throw new UsageError(`--initial ${text}: expected JSON or EDN: ${error.message}`);
  }
}
