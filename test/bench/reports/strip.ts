/** Writes a pair's wrong program as its author would have it: without switch, fix or comment. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { format } from 'oxfmt';
import { parseSync } from 'vite';

/** A node of an ESTree syntax tree. */
interface Syntax {
  readonly type: string;
  readonly range: readonly [number, number];
  readonly [field: string]: unknown;
}

const isSyntax = (value: unknown): value is Syntax =>
  typeof value === 'object' && value !== null && 'range' in value;

/** Replaces `fixed()` and `mistake(name)` by their values, and drops what then cannot run. */
export async function withoutSwitch(source: string, mistake: string): Promise<string> {
  const parse = (text: string) => parseSync('a.ts', text, { range: true, preserveParens: false });
  const text = parse(source).comments.reduceRight(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(end).replace(/^\n/, ''),
    source,
  );

  /** The code that is left of a node, or its value if the switch decides it. */
  function fold(node: Syntax): string | boolean {
    const part = (name: string) => (isSyntax(node[name]) ? fold(node[name]) : '');
    const own = text.slice(...node.range);
    if (node.type === 'ImportDeclaration' && own.includes('/switch.ts')) return '';
    if (node.type === 'CallExpression' && /^(?:fixed|mistake)\([^()]*\)$/.test(own)) {
      return own === `mistake('${mistake}')`;
    }
    if (node.type === 'UnaryExpression' && node['operator'] === '!') {
      const value = part('argument');
      if (typeof value === 'boolean') return !value;
    }
    if (node.type === 'LogicalExpression' && node['operator'] !== '??') {
      const [left, right, decides] = [part('left'), part('right'), node['operator'] === '||'];
      if (left === decides || right === decides) return decides;
      if (left === !decides) return right;
      if (right === !decides) return left;
    }
    if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
      const test = part('test');
      if (typeof test === 'boolean') {
        const left = part(test ? 'consequent' : 'alternate');
        if (node.type === 'ConditionalExpression') return left;
        return String(left).replace(/^\{\s*([^]*?)\s*\}$/, '$1');
      }
    }
    const children = Object.values(node).flat().filter(isSyntax);
    let [left, at] = ['', node.range[0]];
    for (const child of children.toSorted((a, b) => a.range[0] - b.range[0])) {
      // The key and the value of a shorthand property are the same text.
      if (child.range[0] < at) continue;
      const [before, code] = [text.slice(at, child.range[0]), String(fold(child))];
      const isGone = code === '' && child.type !== 'TemplateElement';
      // A blank line would show where the fix was.
      left += isGone ? before.replace(/\n *$/, '').replace(/else\s*$/, '') : before + code;
      at = child.range[1];
    }
    return left + text.slice(at, node.range[1]);
  }

  const left = String(fold(parse(text).program as unknown as Syntax));
  const { code, errors } = await format('a.ts', left, { singleQuote: true, printWidth: 100 });
  if (errors.length > 0) throw new Error(errors[0]?.message);
  return code;
}

/** Copies `files`, and those that they import by relative paths, from one folder to another. */
export async function copyWrong(files: string[], from: string, to: string, mistake: string) {
  const all = new Set(files.map((file) => join(file)));
  for (const file of all) {
    const source = readFileSync(join(from, file), 'utf8');
    const text = file.endsWith('.sql') ? source : await withoutSwitch(source, mistake);
    for (const [, path = ''] of text.matchAll(/from '(\.[^']+)'/g)) {
      all.add(join(dirname(file), path));
    }
    mkdirSync(dirname(join(to, file)), { recursive: true });
    writeFileSync(join(to, file), text);
  }
}
