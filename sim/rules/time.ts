/** Gives a rule the time, but not in place of a default such as `(nodes, most = 1) => …`. */
import { defaultFieldsOf, secondParameterOf, syntaxOf } from '../support/syntax/index.ts';
import type { RuleCode } from './code.ts';
import type { AnyRule, RuleTime } from './view.ts';

const FIELDS = ['nowMs', 'sinceFaultMs'] as const;

/**
 * A rule that does not require a second argument is offered the time, and is called again without
 * it if it reads none. Text could not tell that of a bound function, or of one that passes it on.
 * The offer has the other fields of the default. If those are unknown, a rule that reads one
 * keeps its default.
 */
export function withOwnDefaults(rule: AnyRule, { words }: RuleCode): AnyRule {
  const call = rule as (nodes: readonly unknown[], time?: RuleTime) => unknown;
  const syntax = syntaxOf(rule);
  const second = secondParameterOf(syntax);
  const namesTime = FIELDS.some((name) => words.has(name));
  if (second === 'none' || (rule.length !== 1 && (second === 'other' || namesTime))) return rule;
  if (second === 'scalar' && !namesTime) return (nodes) => call(nodes);
  const defaults = defaultFieldsOf(syntax);
  return (nodes: readonly unknown[], time) => {
    const { offered, isTaken } = offerOf(time, defaults, namesTime);
    try {
      const answer = call([...nodes], offered);
      if (isTaken()) return answer;
      if (answer instanceof Promise) answer.catch(() => {});
    } catch (error) {
      if (isTaken()) throw error;
    }
    return call(nodes);
  };
}

interface Offer {
  readonly offered: RuleTime;
  /** Whether the rule has read the time, and no field that only its default may have. */
  readonly isTaken: () => boolean;
}

function offerOf(time: RuleTime, defaults: object | null, enumerable: boolean): Offer {
  let hasReadTime = false;
  let hasReadUnknown = false;
  // Without a prototype it is no number or string, so a rule that takes it for one stops.
  const fields = Object.assign(Object.create(null), defaults) as RuleTime;
  for (const name of FIELDS) {
    const get = (): number => {
      hasReadTime = true;
      return time[name];
    };
    // If always enumerable, `{ ...defaults, ...options }` would count as a read.
    Object.defineProperty(fields, name, { enumerable, get });
  }
  const get = (_: RuleTime, name: string | symbol): unknown => {
    hasReadUnknown ||= !(name in fields);
    return Reflect.get(fields, name);
  };
  return {
    offered: defaults === null ? new Proxy(fields, { get }) : fields,
    isTaken: () => hasReadTime && !hasReadUnknown,
  };
}
