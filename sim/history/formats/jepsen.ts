/** Reads histories of Jepsen, Knossos, Elle and Porcupine's key-value tests: maps of events. */
import type { Value } from '../index.ts';
import { EdnError, eachEdn } from './edn.ts';
import { readEvents } from './events.ts';
import { eachJson } from './json.ts';
import type { LogEvent } from './pairing.ts';
import { type Problem, type ReadHistory, isFull } from './problem.ts';
import { isNil, valueName } from './values.ts';

/** EDN: one vector or list of maps, or one map per line. `model` overrides detection. */
export function readEdn(text: string, model?: string): ReadHistory {
  const problems: Problem[] = [];
  const events: LogEvent[] = [];
  let position = 0;
  try {
    eachEdn(text, (line, value) => {
      const event = toEvent(line, position++, withoutTag(value), problems);
      if (event !== null) events.push(event);
      return !isFull(problems);
    });
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    problems.push({ line: error.line, message: error.message });
  }
  return readEvents('edn', events, problems, model);
}

/** JSON: one array of objects, or one object per line. */
export function readJepsenJson(text: string, model?: string): ReadHistory {
  const problems: Problem[] = [];
  const events: LogEvent[] = [];
  let position = 0;
  eachJson(text, problems, (line, value) => {
    const event = toEvent(line, position++, value as Value, problems);
    if (event !== null) events.push(event);
  });
  return readEvents('jepsen-json', events, problems, model);
}

/** Operations are printed as records, too: `#jepsen.history.Op{…}`. */
function withoutTag(value: Value): Value {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const fields = value as { readonly [name: string]: Value };
  const [name = ''] = Object.keys(fields);
  return name.startsWith('#') ? (fields[name] ?? null) : value;
}

const types: readonly string[] = ['invoke', 'ok', 'fail', 'info'];

/** Null for nemesis events and for invalid ones. */
function toEvent(
  line: number,
  position: number,
  form: Value,
  problems: Problem[],
): LogEvent | null {
  if (typeof form !== 'object' || form === null || Array.isArray(form)) {
    problems.push({ line, message: 'expected a map with :process, :type, :f and :value' });
    return null;
  }
  const map = form as { readonly [key: string]: Value };
  const field = (name: string): Value | undefined => map[`:${name}`] ?? map[name];
  const process = field('process') ?? null;
  if (isNemesis(process)) return null;
  const type = word(field('type'));
  const value = field('value');
  const f = word(field('f')) ?? (Array.isArray(value) ? 'txn' : undefined);
  if (type === undefined || !types.includes(type)) {
    problems.push({ line, message: `:type ${type ?? 'missing'}: expected ${types.join(', ')}` });
    return null;
  }
  if (f === undefined) {
    problems.push({ line, message: ':f is missing: expected the name of an operation' });
    return null;
  }
  const [key, error] = [field('key'), field('error')];
  return {
    line,
    position,
    process: process === null ? null : valueName(process),
    type: type as LogEvent['type'],
    f,
    value,
    key: isNil(key) ? undefined : valueName(key),
    ...(field('final?') === true ? { isFinal: true } : {}),
    ...(isNil(error) ? {} : { error: valueName(error) }),
  };
}

export function isNemesis(process: Value): boolean {
  return typeof process === 'string' && /^:?nemesis/.test(process);
}

function word(value: Value | undefined): string | undefined {
  return typeof value === 'string' ? value.replace(/^:/, '') : undefined;
}
