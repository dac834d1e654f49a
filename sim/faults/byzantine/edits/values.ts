/** The false values that a field may get. */
import { isEqual } from '../../../engine/index.ts';
import type { Forger } from '../forger.ts';
import type { Part } from '../parts.ts';
import { valueAt, withValue, type Field } from '../structure.ts';

/** The values that a field had in other messages of this type, oldest first. */
export function valuesOf(
  { seen }: Forger,
  truth: Part,
  { path, value }: Field<unknown>,
): unknown[] {
  const found: unknown[] = [];
  for (const { message } of seen.ofType(truth)) {
    const other = valueAt(message, path);
    if (other === undefined || isEqual(other, value)) continue;
    if (!found.some((known) => isEqual(known, other))) found.push(other);
  }
  return found;
}

/** Changes one of these fields slightly, or gives it the value that it has in another message. */
export function withOtherValue(
  forger: Forger,
  truth: Part,
  among: readonly Field<unknown>[],
): Part {
  const field = forger.oneOf(among);
  if (field === undefined) return truth;
  const known = forger.oneOf(valuesOf(forger, truth, field));
  const isKnown = known !== undefined && (field.value === null || forger.draw(2) === 0);
  return withValue(truth, field.path, isKnown ? known : nearby(forger, field.name, field.value));
}

/** Another node, the next number, the opposite flag, a damaged text, or a changed list. */
export function nearby(forger: Forger, name: string, value: unknown): unknown {
  const { labels, world } = forger;
  const node = labels.nodeIn(name, value);
  if (node !== undefined) {
    const other = forger.oneOf(world.nodeIds.filter((id) => id !== node));
    return labels.renamed(name, value, node, other ?? node);
  }
  if (Array.isArray(value)) return otherList(forger, value);
  if (typeof value === 'number') return value + (forger.draw(2) === 0 ? 1 : -1);
  if (typeof value === 'boolean') return !value;
  return typeof value === 'string' ? damaged(value) : value;
}

/** Without one item or without any, in the opposite order, or with one item in place of another. */
function otherList(forger: Forger, items: readonly unknown[]): unknown {
  if (items.length === 0) return items;
  const place = forger.draw(items.length);
  const fewer = items.toSpliced(place, 1);
  const doubled = items.length > 1 ? items.with(place - 1, items[place]) : [...items, ...items];
  return forger.oneOf([fewer, fewer, [], items.toReversed(), doubled]);
}

/** Changes the last character of a string, such as a digest. */
export function damaged(text: string): string {
  const last = text.at(-1) ?? '';
  const code = last.charCodeAt(0);
  const next = /[0-8a-eA-Y]/.test(last) ? String.fromCharCode(code + 1) : last === 'f' ? '0' : '1';
  return `${text.slice(0, -1)}${next}`;
}
