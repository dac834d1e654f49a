/** Finds in the syntax of a rule what no proxy can see. Each finding is only a thing to try. */
import type { AnyNode } from 'acorn';
import { changesIn, nodesIn, syntaxOf, withHelpers } from '../support/syntax/index.ts';
import type { Declaration } from '../support/syntax/index.ts';

export type Literal = string | number | boolean;

export interface RuleCode {
  /** As in `node.role === 'leader'`. The literal may be `undefined`. */
  readonly comparisons: readonly { field: string; literal: Literal | undefined }[];
  /** As in `node.ballot.round`. */
  readonly chains: readonly { field: string; member: string }[];
  /** Its members, destructured fields and literals, and those of its helpers. */
  readonly words: ReadonlySet<string>;
  /** As in `table[key]`. */
  readonly hasLookup: boolean;
  /** Whether it uses `node.leader` only as a condition. */
  readonly testsLeader: boolean;
  /** The outer variables that it changes. */
  readonly changes: readonly { name: string; isOfModule: boolean }[];
}

const COMPARING = new Set(['===', '!==', '==', '!=', '<', '<=', '>', '>=']);

export function codeOf(rule: object, module: ReadonlyMap<string, Declaration>): RuleCode {
  const own = syntaxOf(rule);
  const parts = own === null ? [] : withHelpers(own, (name) => module.get(name));
  // A released gap must not widen, so other helpers add no comparisons.
  const plain = (name: string) => (module.get(name)?.beginsLine ? module.get(name) : undefined);
  const nodes = own === null ? [] : withHelpers(own, plain).flatMap(nodesIn);
  const destructured = new Set(nodes.flatMap(keysOf));
  const fieldOf = (node: AnyNode): string[] => {
    if (node.type === 'Identifier') return destructured.has(node.name) ? [node.name] : [];
    return memberOf(node.type === 'ChainExpression' ? node.expression : node);
  };
  const leaders = (some: AnyNode[]): number =>
    new Set(some.filter((node) => memberOf(node).includes('leader'))).size;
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
      return fieldOf(node.object).map((field) => ({ field, member: memberOf(node)[0] ?? '0' }));
    }),
    words: new Set([...nodes.flatMap(memberOf), ...destructured, ...literals]),
    hasLookup: nodes.some((node) => node.type === 'MemberExpression' && node.computed),
    testsLeader: leaders(nodes) > 0 && leaders(nodes) === leaders(nodes.flatMap(conditionsOf)),
    changes: parts.flatMap(changesIn).map(({ name, isOfMember }) => ({
      name,
      isOfModule: module.get(name)?.beginsLine ?? isOfMember,
    })),
  };
}

export const isLiteral = (value: unknown): value is Literal =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

function memberOf(node: AnyNode): string[] {
  if (node.type !== 'MemberExpression' || node.computed) return [];
  return node.property.type === 'Identifier' ? [node.property.name] : [];
}

function keysOf(node: AnyNode): string[] {
  if (node.type !== 'ObjectPattern') return [];
  return node.properties.flatMap((one) => ('key' in one && 'name' in one.key ? one.key.name : []));
}

function conditionsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'UnaryExpression') return [node.argument];
  if (node.type === 'LogicalExpression') return [node.left, node.right];
  if (node.type !== 'CallExpression') return [];
  const isSearch = memberOf(node.callee).some((name) => ['filter', 'some', 'find'].includes(name));
  const [test] = node.arguments;
  return isSearch && test?.type === 'ArrowFunctionExpression' ? [test.body] : [];
}
