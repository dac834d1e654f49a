/** The keys `always`, `eventually` and `sometimes`, each of which names a module of rules. */
import type { Invariant } from '../engine/index.ts';
import type { Catalogue } from './catalogue.ts';
import type { Located } from './check/issues.ts';

export const RULE_KINDS = ['always', 'eventually', 'sometimes'] as const;
export type RuleKind = (typeof RULE_KINDS)[number];

/** Titles that differ only in punctuation, such as `a < b` and `a > b`, get numbered ids. */
export function withRuleIds<Rule>(
  kind: RuleKind,
  rules: Readonly<Record<string, Rule>>,
): { readonly id: string; readonly title: string; readonly rule: Rule }[] {
  const taken = new Set<string>();
  return Object.entries(rules).map(([title, rule]) => {
    const id = takeId(`${kind}/${slug(title) || 'rule'}`, taken);
    return { id, title, rule };
  });
}

function takeId(first: string, taken: Set<string>): string {
  let id = first;
  for (let n = 2; taken.has(id); n++) id = `${first}-${n}`;
  taken.add(id);
  return id;
}

export type PlainIds = (title: string) => Pick<Invariant, 'id' | 'sharedId'>;

/** Numbers a module's plain invariants, one with each call. No number takes another title's id. */
export function plainIds(group: string, titles: readonly string[]): PlainIds {
  const firstOf = (title: string): string => `${group}/${dashed(title)}`;
  const taken = new Set(titles.map(firstOf));
  const unused = new Set(taken);
  return (title) => {
    const first = firstOf(title);
    return unused.delete(first) ? { id: first } : { id: takeId(first, taken), sharedId: first };
  };
}

const dashed = (title: string): string => title.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '-');

function slug(title: string): string {
  return dashed(title).replace(/^-|-$/g, '');
}

/** Reports each module of a protocol's rules that could not be loaded, at its key. */
export function ruleProblems({ failures }: Catalogue): Located[] {
  return RULE_KINDS.flatMap((kind): Located[] => {
    const message = failures?.get(kind);
    return message === undefined ? [] : [{ path: [kind], at: 'value', message }];
  });
}
