/** What a function does with its parameters, and with variables that it does not declare. */
import type { AnyNode } from 'acorn';
import { nodesIn } from './parse.ts';

const ADDING_METHODS = new Set(['set', 'add', 'push', 'unshift']);

/** The outer variables that it changes, or `this`. A name that is declared inside is local. */
export function changesIn(root: AnyNode): string[] {
  const nodes = nodesIn(root);
  const locals = nodes.flatMap(patternsOf).flatMap(nodesIn);
  return nodes.flatMap((node): string[] => {
    let owner = targetOf(node);
    while (owner?.type === 'MemberExpression') owner = owner.object;
    if (owner?.type === 'ThisExpression') return ['this'];
    if (owner?.type !== 'Identifier') return [];
    const { name } = owner;
    const isLocal = locals.some((local) => isVariable(local, name));
    return isLocal ? [] : [name];
  });
}

function patternsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'VariableDeclarator') return [node.id];
  return 'params' in node ? node.params : [];
}

function targetOf(node: AnyNode): AnyNode | null {
  if (node.type === 'AssignmentExpression') return node.left;
  if (node.type === 'UpdateExpression') return node.argument;
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return null;
  const { property } = node.callee;
  const method = property.type === 'Identifier' ? property.name : '';
  return ADDING_METHODS.has(method) ? node.callee : null;
}

/**
 * - `scalar`: its default is a number, a string or a boolean.
 * - `defaulted`: it has another default, or one in the body, such as `most ?? 3`.
 */
type SecondParameter = 'none' | 'scalar' | 'defaulted' | 'other';

export function secondParameterOf(own: AnyNode | null): SecondParameter {
  if (own === null || !('params' in own)) return 'other';
  const [first, second] = own.params;
  const body = nodesIn(own.body);
  if (second === undefined) {
    const hasRest = first?.type === 'RestElement';
    return hasRest || body.some((node) => isVariable(node, 'arguments')) ? 'other' : 'none';
  }
  if (second.type === 'AssignmentPattern') {
    return second.right.type === 'Literal' && second.right.value !== null ? 'scalar' : 'defaulted';
  }
  if (second.type !== 'Identifier') return 'other';
  return body.some((node) => isFallback(node, second.name)) ? 'defaulted' : 'other';
}

/** The fields of the second parameter's default. Null if only running the code would show them. */
export function defaultFieldsOf(own: AnyNode | null): Record<string, unknown> | null {
  const second = own !== null && 'params' in own ? own.params[1] : undefined;
  if (second?.type !== 'AssignmentPattern' || second.right.type !== 'ObjectExpression') return null;
  const fields: Record<string, unknown> = {};
  for (const one of second.right.properties) {
    if (one.type !== 'Property' || one.computed) return null;
    if (one.key.type !== 'Identifier' || one.value.type !== 'Literal') return null;
    fields[one.key.name] = one.value.value;
  }
  return fields;
}

function isFallback(node: AnyNode, name: string): boolean {
  if (node.type === 'AssignmentExpression') return isVariable(node.left, name);
  if (node.type === 'LogicalExpression') {
    const last = node.left.type === 'LogicalExpression' ? node.left.right : node.left;
    return node.operator !== '&&' && isVariable(last, name);
  }
  if (node.type !== 'ConditionalExpression') return false;
  const { test, consequent } = node;
  if (test.type !== 'BinaryExpression') {
    return isVariable(test, name) && nodesIn(consequent).some((one) => isVariable(one, name));
  }
  const operands = [test.left, test.right];
  return operands.some((one) => isVariable('argument' in one ? one.argument : one, name));
}

function isVariable(node: AnyNode | null | undefined, name: string): boolean {
  return node?.type === 'Identifier' && node.name === name;
}
