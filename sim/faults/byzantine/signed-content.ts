/**
 * What a signature must cover after its message has changed. `signatures.ts` has a narrower rule,
 * which stored traces depend on.
 */
import { isPart, type Part } from './parts.ts';
import { isEqual } from './structure.ts';

/** A record before and after a change. */
export type Change = readonly [before: Part, after: Part];

const SEPARATORS = /([\s:|/,;])/;

/** `changes` are those of the records around the signature, innermost first. */
export function restated(content: unknown, changes: readonly Change[]): unknown {
  let cursor = 0;
  // Equal values, such as view 1 and slot 1, are taken to be signed in the order of their fields.
  const byValue = (matches: (was: unknown) => boolean): unknown => {
    for (const [before, after] of changes) {
      const names = Object.keys(before);
      const name = [...names.slice(cursor), ...names].find((one) => matches(before[one]));
      if (name === undefined) continue;
      cursor = names.indexOf(name) + 1;
      return after[name];
    }
    return undefined;
  };
  const item = (value: unknown, name = ''): unknown => {
    const named = changes.find(([before]) => name in before && isEqual(before[name], value));
    const now = named ? named[1][name] : byValue((was) => isEqual(was, value));
    return now === undefined ? inside(value) : now;
  };
  const inside = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map((one) => item(one));
    if (!isPart(value)) return value;
    const copy: Record<string, unknown> = {};
    for (const name of Object.keys(value)) copy[name] = item(value[name], name);
    return copy;
  };
  if (typeof content !== 'string') return item(content);
  const json = parsed(content);
  if (json !== undefined) return JSON.stringify(item(json));
  const word = (text: string): string => textOf(byValue((was) => textOf(was) === text)) ?? text;
  return content.split(SEPARATORS).map(word).join('');
}

/** The items of signed content, for comparing it with other content item by item. */
export function itemsOf(content: unknown): readonly unknown[] {
  if (typeof content === 'string') return itemsOf(parsed(content) ?? content.split(SEPARATORS));
  return typeof content === 'object' && content !== null ? Object.values(content) : [content];
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}

function parsed(text: string): unknown {
  try {
    return /^[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}
