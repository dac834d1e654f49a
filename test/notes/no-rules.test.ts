/** A rule may change its node's state, so code that runs only for a listener must not call one. */
import { readdirSync, readFileSync } from 'node:fs';
import { parse, type Node } from 'acorn';
import { simple } from 'acorn-walk';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';

/** The notes that mention `rules`: in their arguments, or in a branch that asks for a listener. */
function notesWithRules(source: string): string[] {
  const { code } = transformSync(source, { loader: 'ts' });
  const textOf = ({ start, end }: Node): string => code.slice(start, end);
  const found: string[] = [];
  function check(guard: Node, guarded: Node): void {
    if (!/\bnote\b/.test(textOf(guard))) return;
    if (/\brules\b/.test(textOf(guarded))) found.push(textOf(guarded));
  }
  simple(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), {
    CallExpression: (node) => check(node.callee, node),
    IfStatement: (node) => check(node.test, node),
    ConditionalExpression: (node) => check(node.test, node),
    LogicalExpression: (node) => check(node.left, node.right),
  });
  return found;
}

test('no note of any protocol is given the rules (let the handler pass its reason)', () => {
  const sources = readdirSync('protocols', { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => ({ path, text: readFileSync(`protocols/${path}`, 'utf8') }));
  const writers = sources.filter(({ text }) => /\bnote\b/.test(text));
  expect(writers.length).toBeGreaterThan(50);
  expect(writers.flatMap(({ text }) => notesWithRules(text))).toEqual([]);

  const sentences = sources.filter(({ path }) => path.endsWith('notes.ts'));
  expect(sentences.filter(({ text }) => text.includes("rules.ts'"))).toEqual([]);
});

test.each([
  ['effects.note?.(...refused(rules, state))', 1],
  ['if (effects.note) tell(context.rules, effects)', 1],
  ['const isLate = effects.note && rules.isLate(state)', 1],
  ['if (rules.isLate(state)) effects.note?.(...late(state))', 0],
])('`%s` has %i such notes', (source, count) => {
  expect(notesWithRules(source)).toHaveLength(count);
});
