/** Lists the strings of a module or a YAML file. Any of them may name a file. */
import { readFileSync } from 'node:fs';
import { parse, type AnyNode, type CallExpression } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { transform } from 'esbuild';
import { isPair, parseDocument, visit } from 'yaml';
import { isCode } from './imports.ts';

export interface KeyedString {
  /** `*` stands for a part that is computed. */
  readonly text: string;
  /** The nearest key, such as `run`, or an empty string. */
  readonly key: string;
  /** It is joined to others, as `src` is in `join('src', 'app.js')`. */
  readonly isPart?: boolean;
}

/** The text that stands for the files beside a module, if the module lists them. */
export const OWN_FOLDER = '<own folder>';

const JOINING = new Set(['join', 'resolve']);

export const isYaml = (file: string): boolean => /\.ya?ml$/.test(file);

/** Empty for other kinds of files. Null if the file cannot be read or parsed. */
export async function stringsIn(file: string): Promise<KeyedString[] | null> {
  try {
    if (isYaml(file)) return stringsInYaml(readFileSync(file, 'utf8'));
    return isCode(file) ? await stringsInModule(file) : [];
  } catch {
    // The test reports the error when it runs.
    return null;
  }
}

function stringsInYaml(source: string): KeyedString[] {
  const strings: KeyedString[] = [];
  visit(parseDocument(source), {
    Scalar(role, { value }, ancestors) {
      if (role === 'key' || typeof value !== 'string') return;
      strings.push({ text: value, key: String(ancestors.findLast(isPair)?.key) });
    },
  });
  return strings;
}

async function stringsInModule(file: string): Promise<KeyedString[]> {
  const { code } = await transform(readFileSync(file, 'utf8'), {
    loader: file.endsWith('x') ? 'tsx' : 'ts',
    target: 'es2022',
    tsconfigRaw: { compilerOptions: { experimentalDecorators: true } },
  });
  const tree = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  const nodes: { node: AnyNode; key: string; isPart?: boolean }[] = [];
  const listings: KeyedString[] = [];
  const variables = new Map<string, string>();
  fullAncestor(tree, (node, _state, ancestors) => {
    if (node.type === 'VariableDeclarator' && node.id.type === 'Identifier' && node.init) {
      // A name that is declared twice may have either value.
      const { name } = node.id;
      variables.set(name, variables.has(name) ? '*' : textOf(node.init, variables));
    }
    nodes.push({ node, key: keyAmong(ancestors), isPart: joinsStrings(ancestors.at(-2)) });
    if (listsOwnFolder(node, variables)) listings.push({ text: OWN_FOLDER, key: '' });
    // `program(run)` means `{ run }`.
    if (node.type === 'CallExpression' && calledName(node) === 'program' && node.arguments[0]) {
      nodes.push({ node: node.arguments[0], key: 'run' });
    }
  });
  const strings = nodes
    .map(({ node, ...place }) => ({ text: textOf(node, variables), ...place }))
    .filter(({ text }) => text !== '*');
  return [...strings, ...listings];
}

function joinsStrings(node: AnyNode | undefined): boolean {
  if (node?.type === 'CallExpression') return JOINING.has(calledName(node));
  return node?.type === 'TemplateLiteral' || node?.type === 'BinaryExpression';
}

/** Recognises the listing of an unknown folder, which mostly is `__dirname` or its like. */
function listsOwnFolder(node: AnyNode, variables: ReadonlyMap<string, string>): boolean {
  if (node.type !== 'CallExpression' || !calledName(node).startsWith('readdir')) return false;
  const [first] = node.arguments;
  const path = first?.type === 'NewExpression' ? first.arguments[0] : first;
  return path !== undefined && /^(?:\*|\.\/?)$/.test(textOf(path, variables));
}

/** The key of the nearest property. The statements of a method are not the value of its key. */
function keyAmong(ancestors: readonly AnyNode[]): string {
  const owner = ancestors.findLast(({ type }) => type === 'Property' || type.includes('Function'));
  if (owner?.type !== 'Property') return '';
  return owner.key.type === 'Identifier' ? owner.key.name : textOf(owner.key, new Map());
}

/** Evaluates the usual ways to write a path, as far as they are constant. */
function textOf(node: AnyNode, variables: ReadonlyMap<string, string>): string {
  const joined = (parts: readonly AnyNode[], separator = ''): string =>
    parts
      .map((part) => textOf(part, variables))
      .join(separator)
      .replaceAll(/\*+/g, '*');
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
  if (node.type === 'Identifier') return variables.get(node.name) ?? '*';
  if (node.type === 'TemplateElement') return node.value.cooked ?? '';
  if (node.type === 'TemplateLiteral') {
    return joined([...node.quasis, ...node.expressions].toSorted((a, b) => a.start - b.start));
  }
  if (node.type === 'BinaryExpression' && node.operator === '+') {
    return joined([node.left, node.right]);
  }
  if (node.type !== 'CallExpression') return '*';
  return JOINING.has(calledName(node)) ? joined(node.arguments, '/') : '*';
}

function calledName({ callee }: CallExpression): string {
  const called = callee.type === 'MemberExpression' ? callee.property : callee;
  return called.type === 'Identifier' ? called.name : '';
}
