/** Gives a rule the time, but not in place of a default such as `(nodes, most = 1) => …`. */
import type { AnyNode } from 'acorn';
import { defaultFieldsOf, nodesIn, secondParameterOf, syntaxOf } from '../support/syntax/index.ts';
import type { RuleCode } from './code.ts';
import { holds } from './result.ts';
import type { AnyRule, RuleTime } from './view.ts';

const FIELDS = ['nowMs', 'sinceFaultMs'] as const;

type Call = (nodes: readonly unknown[], time?: RuleTime) => unknown;

/** A rule is called once, if its syntax shows what it takes from its second parameter. */
export function withOwnDefaults(rule: AnyRule, { words }: RuleCode): AnyRule {
  const call = rule as Call;
  const syntax = syntaxOf(rule);
  const second = secondParameterOf(syntax);
  const namesTime = FIELDS.some((name) => words.has(name));
  if (second === 'none' || (rule.length !== 1 && (second === 'other' || namesTime))) return rule;
  if (!namesTime && (second === 'scalar' || showsAllReads(syntax))) return (nodes) => call(nodes);
  const defaults = defaultFieldsOf(syntax);
  if (defaults === null) return (nodes, time) => tryWithTime(call, nodes, time, namesTime);
  return (nodes, time) => {
    const fields = withTime({ ...defaults }, (name) => time[name], namesTime);
    return call(nodes, fields);
  };
}

/** If the time were always enumerable, `{ ...defaults, ...options }` would read it. */
function withTime(
  fields: object,
  read: (name: keyof RuleTime) => number,
  enumerable: boolean,
): RuleTime {
  for (const name of FIELDS) {
    Object.defineProperty(fields, name, { enumerable, get: () => read(name) });
  }
  return fields as RuleTime;
}

/** Whether the rule only reads named fields of its second parameter, and never passes it on. */
function showsAllReads(rule: AnyNode | null): boolean {
  if (rule === null || !('params' in rule)) return false;
  const second = rule.params[1];
  if (second?.type !== 'AssignmentPattern') return false;
  const { left } = second;
  if (left.type !== 'Identifier') return namesItsFields(left);
  const isIt = (node?: AnyNode | null): boolean =>
    node?.type === 'Identifier' && node.name === left.name;
  const body = nodesIn(rule.body);
  const reads = body.filter((node) =>
    node.type === 'VariableDeclarator'
      ? isIt(node.init) && namesItsFields(node.id)
      : node.type === 'MemberExpression' && isIt(node.object) && !node.computed,
  );
  return reads.length === body.filter(isIt).length;
}

function namesItsFields(pattern: AnyNode): boolean {
  if (pattern.type !== 'ObjectPattern') return pattern.type === 'ArrayPattern';
  return pattern.properties.every((one) => one.type === 'Property' && !one.computed);
}

/** What the calls of a rule have shown besides its answer. */
interface Findings {
  /** It has read the time, but has had to keep its default. */
  lacksTime: boolean;
  /** It has given two answers to one question. */
  hasMemory: boolean;
}

const findings = new WeakMap<RuleTime, Findings>();

/** What was found when a rule was called with this time. */
export function findingsFor(time: RuleTime): Readonly<Findings> | undefined {
  return findings.get(time);
}

/**
 * Only a call shows what a bound function reads, or one that passes its parameter on. So the rule
 * gets the time, and its answer counts if it reads just that. Otherwise the time may have displaced
 * a default, and the rule is asked without it. If that changes the answer, the first question is
 * repeated, which tells whether the default or the rule's memory is the cause.
 */
function tryWithTime(
  call: Call,
  nodes: readonly unknown[],
  time: RuleTime,
  namesTime: boolean,
): unknown {
  const offer = offerOf(time, namesTime);
  const askWithTime = (): Answer => answerOf(() => call([...nodes], offer.time));
  const first = askWithTime();
  const { hasReadTime, hasReadUnknown } = offer;
  if (hasReadTime && !hasReadUnknown) return first.get();
  const withDefault = answerOf(() => call([...nodes]));
  const hasMemory = withDefault.kind !== first.kind && askWithTime().kind !== first.kind;
  findings.set(time, { lacksTime: hasReadTime, hasMemory });
  const mayNeedDefault = hasReadUnknown || first.kind === 'throws';
  return hasMemory && !mayNeedDefault ? first.get() : withDefault.get();
}

interface Answer {
  readonly kind: 'holds' | 'fails' | 'throws';
  /** Returns or throws what the rule did. */
  get(): unknown;
}

function answerOf(ask: () => unknown): Answer {
  try {
    const value = ask();
    if (value instanceof Promise) value.catch(() => {});
    return { kind: holds(value) ? 'holds' : 'fails', get: () => value };
  } catch (error) {
    const get = (): never => {
      throw error;
    };
    return { kind: 'throws', get };
  }
}

interface Offer {
  readonly time: RuleTime;
  hasReadTime: boolean;
  /** The rule has looked for a field that only its default may have. */
  hasReadUnknown: boolean;
}

function offerOf(time: RuleTime, enumerable: boolean): Offer {
  const read = (name: keyof RuleTime): number => {
    offer.hasReadTime = true;
    return time[name];
  };
  // Without a prototype it is no number or string, so a rule that takes it for one stops.
  const fields = withTime(Object.create(null) as object, read, enumerable);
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
    time: new Proxy(fields, watch),
    hasReadTime: false,
    hasReadUnknown: false,
  };
  return offer;
}
