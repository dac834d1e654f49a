/** Gives a rule the time, but not in place of a default such as `(nodes, most = 1) => …`. */
import { secondParameterOf, syntaxOf } from '../support/syntax/index.ts';
import type { RuleCode } from './code.ts';
import type { AnyRule, RuleTime } from './view.ts';

const FIELDS = ['nowMs', 'sinceFaultMs'] as const;

/**
 * A rule that does not require a second argument is offered the time, and is called again without
 * it if it reads none. Text could not tell that of a bound function, or of one that passes it on.
 */
export function withOwnDefaults(rule: AnyRule, { words }: RuleCode): AnyRule {
  const call = rule as (nodes: readonly unknown[], time?: RuleTime) => unknown;
  const second = secondParameterOf(syntaxOf(rule));
  const namesTime = FIELDS.some((name) => words.has(name));
  if (second === 'none' || (rule.length !== 1 && (second === 'other' || namesTime))) return rule;
  if (second === 'scalar' && !namesTime) return (nodes) => call(nodes);
  return (nodes: readonly unknown[], time) => {
    const read = new Set<string>();
    // Without a prototype it is no number or string, so a rule that takes it for one stops.
    const offered = Object.create(null) as RuleTime;
    for (const name of FIELDS) {
      const get = (): number => read.add(name) && time[name];
      // If always enumerable, `{ ...defaults, ...options }` would count as a read.
      Object.defineProperty(offered, name, { enumerable: namesTime, get });
    }
    try {
      const answer = call([...nodes], offered);
      if (read.size > 0) return answer;
      if (answer instanceof Promise) answer.catch(() => {});
    } catch (error) {
      if (read.size > 0) throw error;
    }
    return call(nodes);
  };
}
