/** Gives a rule the time, but not in place of a default such as `(nodes, most = 1) => …`. */
import { secondParameterOf, syntaxOf } from '../support/syntax/index.ts';
import type { RuleCode } from './code.ts';
import type { AnyRule, RuleTime } from './view.ts';

const FIELDS = ['nowMs', 'sinceFaultMs'] as const;

/**
 * A rule that does not require a second argument is called without one, and then with the time.
 * The second answer counts if the rule has read the time for it. Text could not tell that of a
 * bound function, or of one that passes its parameter on.
 */
export function withOwnDefaults(rule: AnyRule, { words }: RuleCode): AnyRule {
  const call = rule as (nodes: readonly unknown[], time?: RuleTime) => unknown;
  const second = secondParameterOf(syntaxOf(rule));
  if (second === 'none' || (second === 'other' && rule.length !== 1)) return rule;
  // Otherwise `{ ...defaults, ...options }` would count as a read.
  const enumerable = FIELDS.some((name) => words.has(name));
  return (nodes: readonly unknown[], time) => {
    const read = new Set<string>();
    // Without a prototype it is no number or string, so a rule that takes it for one stops.
    const offered = Object.create(null) as RuleTime;
    for (const name of FIELDS) {
      Object.defineProperty(offered, name, { enumerable, get: () => read.add(name) && time[name] });
    }
    const untimed = outcomeOf(() => call([...nodes]));
    const timed = outcomeOf(() => call([...nodes], offered));
    return read.size > 0 ? timed() : untimed();
  };
}

/** Calls `work` now. The result returns or throws what that has. */
function outcomeOf(work: () => unknown): () => unknown {
  try {
    const value = work();
    if (value instanceof Promise) value.catch(() => {});
    return () => value;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}
