/** Finds in the syntax of a rule what no proxy can see. Each finding is only a thing to try. */
import type { AnyNode } from 'acorn';
import { changesIn, nodesIn, syntaxOf, withHelpers } from '../support/syntax/index.ts';
import type { Declaration } from '../support/syntax/index.ts';

export type Literal = string | number | boolean;

export interface RuleCode {
  /** As in `node.role === 'leader'`. The literal may be `undefined`. */
  readonly comparisons: readonly { field: string; literal: Literal | undefined }[];
  /** As in `node.ballot.round`, unless the rule also asks for `typeof node.ballot`. */
  readonly chains: readonly { field: string; member: string }[];
  /** Its members, destructured fields and literals, and those of its helpers. */
  readonly words: ReadonlySet<string>;
  /** As in `table[key]`. */
  readonly hasLookup: boolean;
  /** The outer variables that it changes. */
  readonly changes: readonly { name: string; isOfModule: boolean }[];
}

const COMPARING = new Set(['===', '!==', '==', '!=', '<', '<=', '>', '>=']);
/** `rule-keeps-state` is a released gap, so other changes give `rule-has-memory`. */
const KEEPING = new Set(['=', '+=', '-=', '||=', '&&=', '??=', '++', 'set', 'add', 'push']);

export function codeOf(rule: object, module: ReadonlyMap<string, Declaration>): RuleCode {
  const own = syntaxOf(rule);
  const parts = own === null ? [] : withHelpers(own, (name) => module.get(name));
  // A released gap must not widen, so other helpers add no comparisons.
  const plain = (name: string) => (module.get(name)?.beginsLine ? module.get(name) : undefined);
  const nodes = own === null ? [] : withHelpers(own, plain).flatMap(nodesIn);
  const properties = nodes.flatMap((node) =>
    node.type === 'ObjectPattern' ? node.properties : [],
  );
  // A variable with a default, or of another name, may hold what the field does not.
  const asIs = properties.filter((one) => 'key' in one && nameOf(one.key) === nameOf(one.value));
  const destructured = new Set(asIs.flatMap(keyOf));
  const fieldOf = (node: AnyNode): string[] => {
    if (node.type === 'Identifier') return destructured.has(node.name) ? [node.name] : [];
    return memberOf(node.type === 'ChainExpression' ? node.expression : node);
  };
  const typeTested = nodes.flatMap((node) =>
    node.type === 'UnaryExpression' && node.operator === 'typeof' ? fieldOf(node.argument) : [],
  );
  const literals = nodes.flatMap((node) => (node.type === 'Literal' ? String(node.value) : []));
  return {
    comparisons: nodes.flatMap((node) => {
      if (node.type !== 'BinaryExpression' || !COMPARING.has(node.operator)) return [];
      const { left, right } = node;
      const literal = right.type === 'Literal' && isLiteral(right.value) ? right.value : undefined;
      const isUndefined = right.type === 'Identifier' && right.name === 'undefined';
      if (literal === undefined && !isUndefined) return [];
      return fieldOf(left).map((field) => ({ field, literal }));
    }),
    chains: nodes.flatMap((node) => {
      if (node.type !== 'MemberExpression') return [];
      const fields = fieldOf(node.object).filter((field) => !typeTested.includes(field));
      return fields.map((field) => ({ field, member: memberOf(node)[0] ?? '0' }));
    }),
    words: new Set([...nodes.flatMap(memberOf), ...properties.flatMap(keyOf), ...literals]),
    hasLookup: nodes.some((node) => node.type === 'MemberExpression' && node.computed),
    changes: parts.flatMap(changesIn).map(({ name, isOfMember, how }) => {
      const declared = module.get(name);
      const isOfModule = declared ? declared.beginsLine && !isWeak(declared.node) : isOfMember;
      return { name, isOfModule: isOfModule && KEEPING.has(how) };
    }),
  };
}

export const isLiteral = (value: unknown): value is Literal =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

function memberOf(node: AnyNode): string[] {
  if (node.type !== 'MemberExpression' || node.computed) return [];
  return node.property.type === 'Identifier' ? [node.property.name] : [];
}

function keyOf(property: AnyNode): string[] {
  return property.type === 'Property' && 'name' in property.key ? [property.key.name] : [];
}

const nameOf = (node: AnyNode): string => (node.type === 'Identifier' ? node.name : '');

const isWeak = (declaration: AnyNode): boolean =>
  nodesIn(declaration).some((node) => ['WeakMap', 'WeakSet'].includes(nameOf(node)));
