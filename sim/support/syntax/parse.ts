/** Parses functions and modules. Text that is not JavaScript gives no syntax, and no error. */
import { parse, type AnyNode, type Program } from 'acorn';
import { full } from 'acorn-walk';

export function parsed(text: string): Program | null {
  try {
    // The text of a function may refer to its class and its module.
    return parse(text, {
      ecmaVersion: 'latest',
      allowImportExportEverywhere: true,
      allowAwaitOutsideFunction: true,
      allowSuperOutsideMethod: true,
      checkPrivateFields: false,
    });
  } catch {
    return null;
  }
}

/** The syntax of a function, a method or a class. Null for a bound or built-in function. */
export function syntaxOf(value: object): AnyNode | null {
  const text = Function.prototype.toString.call(value);
  const [statement] = (parsed(`(${text})`) ?? parsed(`({ ${text} })`))?.body ?? [];
  if (statement?.type !== 'ExpressionStatement') return null;
  const { expression } = statement;
  if (expression.type !== 'ObjectExpression') return expression;
  const [method] = expression.properties;
  return method?.type === 'Property' ? method.value : null;
}

/** All nodes of the tree. The name in `a.name` or `{ name: a }` is no node of its own. */
export function nodesIn(root: AnyNode): AnyNode[] {
  const nodes: AnyNode[] = [];
  full(root, (node) => nodes.push(node));
  return nodes;
}

/** The top-level names of a module. */
export function declarationsIn(moduleText: string): Map<string, AnyNode> {
  const declarations = new Map<string, AnyNode>();
  for (const statement of parsed(moduleText)?.body ?? []) {
    const inner = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (inner?.type === 'FunctionDeclaration' || inner?.type === 'ClassDeclaration') {
      declarations.set(inner.id.name, inner);
    }
    if (inner?.type !== 'VariableDeclaration') continue;
    for (const node of inner.declarations) {
      if (node.id.type === 'Identifier') declarations.set(node.id.name, node);
    }
  }
  return declarations;
}

/** The function, and the declarations that it names, directly or through others. */
export function withHelpers(own: AnyNode, find: (name: string) => AnyNode | undefined): AnyNode[] {
  const parts = new Set([own]);
  for (const part of parts) {
    for (const node of nodesIn(part)) {
      const helper = node.type === 'Identifier' ? find(node.name) : undefined;
      if (helper !== undefined) parts.add(helper);
    }
  }
  return [...parts];
}
