/** Classifies and compares the values in a log. */
import { canonical } from '../../engine/index.ts';
import { type MicroOperation, type Value } from '../index.ts';

export const isNil = (value: unknown): value is null | undefined =>
  value === undefined || value === null;

/** A value as a name: strings unchanged, anything else as JSON. */
export function valueName(value: Value): string {
  return typeof value === 'string' ? value : canonical(value);
}

/** The elements of a list or a set; null for anything else. */
export function elementsOf(value: Value): readonly Value[] | null {
  if (Array.isArray(value)) return value as readonly Value[];
  if (typeof value !== 'object' || value === null || !('#set' in value)) return null;
  return value['#set'] as readonly Value[];
}

/** Elle's and Knossos's names for the steps of a transaction. */
const steps: Readonly<Record<string, MicroOperation[0]>> = {
  append: 'append',
  r: 'r',
  w: 'w',
  read: 'r',
  write: 'w',
};

/** `[[:append 5 1] [:r 6 nil]]`; null when the value is not a list of such steps. */
export function microOperations(value: unknown): MicroOperation[] | null {
  if (!Array.isArray(value)) return null;
  const found: MicroOperation[] = [];
  for (const step of value as unknown[]) {
    if (!Array.isArray(step) || step.length < 2 || step.length > 3) return null;
    const [name, key, what] = step as Value[];
    const f = typeof name === 'string' ? steps[name.replace(/^:/, '')] : undefined;
    if (f === undefined || key === undefined) return null;
    found.push([f, valueName(key), what ?? null]);
  }
  return found;
}
