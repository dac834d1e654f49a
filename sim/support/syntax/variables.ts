/** What a function does with its parameters, and with variables that it does not declare. */
import type { AnyNode } from 'acorn';
import { nodesIn } from './parse.ts';

interface Change {
  /** A variable, or `this`. */
  readonly name: string;
  /** It changes the object, as in `seen.add(id)`, and not the variable. */
  readonly isOfMember: boolean;
}

const ADDING_METHODS = new Set(['set', 'add', 'push', 'unshift']);

/** The changes of outer variables. A name that is declared anywhere inside counts as local. */
export function changesIn(root: AnyNode): Change[] {
  const nodes = nodesIn(root);
  const locals = nodes.flatMap(patternsOf).flatMap(nodesIn);
  return nodes.flatMap((node): Change[] => {
    const target = targetOf(node);
    let owner = target;
    while (owner?.type === 'MemberExpression') owner = owner.object;
    if (owner?.type === 'ThisExpression') return [{ name: 'this', isOfMember: false }];
    if (owner?.type !== 'Identifier') return [];
    const { name } = owner;
    const isLocal = locals.some((local) => isVariable(local, name));
    return isLocal ? [] : [{ name, isOfMember: owner !== target }];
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
  return property.type === 'Identifier' && ADDING_METHODS.has(property.name) ? node.callee : null;
}

/** `defaulted` includes a default in the body, such as `most ?? 3` or `if (!most) most = 3`. */
export function secondParameterOf(own: AnyNode | null): 'none' | 'defaulted' | 'other' {
  if (own === null || !('params' in own)) return 'other';
  const [first, second] = own.params;
  const body = nodesIn(own.body);
  if (second === undefined) {
    const hasRest = first?.type === 'RestElement';
    return hasRest || body.some((node) => isVariable(node, 'arguments')) ? 'other' : 'none';
  }
  if (second.type === 'AssignmentPattern') return 'defaulted';
  if (second.type !== 'Identifier') return 'other';
  return body.some((node) => isFallback(node, second.name)) ? 'defaulted' : 'other';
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
