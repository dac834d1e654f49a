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
    const offer = offerOf(time, defaults, namesTime);
    const isTaken = (): boolean => offer.hasReadTime && !offer.hasReadUnknown;
    try {
      const answer = call([...nodes], offer.time);
      if (isTaken()) return answer;
      if (answer instanceof Promise) answer.catch(() => {});
    } catch (error) {
      if (isTaken()) throw error;
    }
    if (offer.hasReadTime) withheld.add(time);
    return call(nodes);
  };
}

const withheld = new WeakSet<RuleTime>();

/** Whether a rule that was called with this time has read it, but has had to keep its default. */
export function wasWithheld(time: RuleTime): boolean {
  return withheld.has(time);
}

interface Offer {
  readonly time: RuleTime;
  hasReadTime: boolean;
  /** The rule has looked for a field that only its default may have. */
  hasReadUnknown: boolean;
}

function offerOf(time: RuleTime, defaults: object | null, enumerable: boolean): Offer {
  // Without a prototype it is no number or string, so a rule that takes it for one stops.
  const fields = Object.assign(Object.create(null), defaults) as RuleTime;
  const watch: ProxyHandler<RuleTime> = {
    get(_, name): unknown {
      offer.hasReadUnknown ||= !(name in fields);
      return Reflect.get(fields, name);
    },
    ownKeys() {
      offer.hasReadUnknown = true;
      return Reflect.ownKeys(fields);
    },
  };
  const offer: Offer = {
    time: defaults === null ? new Proxy(fields, watch) : fields,
    hasReadTime: false,
    hasReadUnknown: false,
  };
  for (const name of FIELDS) {
    const get = (): number => {
      offer.hasReadTime = true;
      return time[name];
    };
    // If always enumerable, `{ ...defaults, ...options }` would count as a read.
    Object.defineProperty(fields, name, { enumerable, get });
  }
  return offer;
}
