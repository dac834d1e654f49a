/** Finds in the syntax of a rule what no proxy can see. Each finding is only a thing to try. */
import type { AnyNode } from 'acorn';
import { changesIn, nodesIn, syntaxOf, withHelpers } from '../support/syntax/index.ts';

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
  readonly changes: readonly string[];
}

const COMPARING = new Set(['===', '!==', '==', '!=', '<', '<=', '>', '>=']);

export function codeOf(rule: object, module: ReadonlyMap<string, AnyNode>): RuleCode {
  const own = syntaxOf(rule);
  const parts = own === null ? [] : withHelpers(own, (name) => module.get(name));
  const nodes = parts.flatMap(nodesIn);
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
    changes: [...new Set(parts.flatMap(changesIn))],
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
