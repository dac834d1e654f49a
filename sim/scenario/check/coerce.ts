/** Coerces unambiguous values: `"5"` to a number, `Causal` to `causal`. */
import type { z } from 'zod';
import { valueAt, type Path } from './issues.ts';

/** Excludes ambiguous forms: leading zeros, and three digits after a point, as in 1.000. */
const NUMBER = /^(?![1-9]\d{0,2}\.\d{3}$)-?(?:0|[1-9]\d{0,14})(?:\.\d+)?$/;

/** Coerces, in place, the strings in `data` that `schema` rejects only for their spelling. */
export function coerceSpelling(schema: z.ZodType, data: unknown): void {
  // A corrected word may change which fields the schema checks next.
  while (applyCoercions(schema.safeParse(data).error?.issues ?? [], data, []));
}

/** The known word that differs from `word` only in case, character width or outer whitespace. */
export function matchWord<Word>(word: string, known: readonly Word[]): Word | undefined {
  const plain = word.normalize('NFKC').trim().toLowerCase();
  const same = known.filter((one) => String(one).toLowerCase() === plain);
  return same.length === 1 ? same[0] : undefined;
}

/** Returns whether it changed anything. */
function applyCoercions(issues: readonly z.core.$ZodIssue[], data: unknown, root: Path): boolean {
  const changes = issues.map((issue) => {
    const path = [...root, ...(issue.path as Path)];
    if (issue.code === 'invalid_union' && issue.errors.length > 0) {
      return issue.errors.some((branch) => applyCoercions(branch, data, path));
    }
    const key = path.at(-1);
    const text = valueAt(data, path);
    const value = typeof text === 'string' ? meant(issue, text) : undefined;
    if (key === undefined || value === undefined || value === text) return false;
    return Reflect.set(valueAt(data, path.slice(0, -1)) as object, key, value);
  });
  return changes.includes(true);
}

function meant(issue: z.core.$ZodIssue, text: string): unknown {
  if (issue.code === 'invalid_value') return matchWord(text, issue.values);
  // The discriminator of a union.
  if ('options' in issue) return matchWord(text, issue.options ?? []);
  if (issue.code !== 'invalid_type') return undefined;
  if (issue.expected === 'boolean') return matchWord(text, [true, false]);
  const wantsNumber = issue.expected === 'number' || issue.expected === 'int';
  return wantsNumber && NUMBER.test(text.trim()) ? Number(text) : undefined;
}
