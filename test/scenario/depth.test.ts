/** Extremely deep nesting is reported as a problem, and does not crash the process. */
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { loadScenario, readSource } from '../../sim/scenario/index.ts';

const deep = 200_000;

test.each([
  ['open brackets', `name: ${'['.repeat(deep)}`],
  ['balanced brackets', `name: ${'['.repeat(deep)}${']'.repeat(deep)}`],
  ['mappings over many lines', '{a:\n'.repeat(deep)],
  ['items on one line', `name: x\nfaults:\n  ${'- '.repeat(deep)}a`],
  ['keys on one line', `${'? '.repeat(deep)}a`],
])('%s, 200,000 deep, are refused', (_name, text) => {
  const loaded = loadScenario(text, { file: 'deep.yaml', catalogue });
  const messages = loaded.ok ? [] : loaded.problems.map(({ message }) => message);
  expect(messages).toEqual(['expected at most 500 levels of nesting']);
});

test('many consecutive brackets do not count as nesting', () => {
  const text = `name: ${'[]'.repeat(1000)} and ${'-'.repeat(400)}\nprotocol: raft\n`;
  const loaded = loadScenario(text, { file: 'wide.yaml', catalogue });
  const messages = loaded.ok ? [] : loaded.problems.map(({ message }) => message);
  expect(messages.join()).not.toContain('levels of nesting');
});

test.each(['a:', '-', '- - a:'])('"%s", indented 600 times, is refused by the limit', (line) => {
  const lines = Array.from({ length: 600 }, (_, i) => `${' '.repeat(6 * i)}${line}\n\n# x\n`);
  expect(readSource(lines.join(''), 'deep.yaml').problems).toMatchObject([
    { message: 'expected at most 500 levels of nesting' },
  ]);
});

test('loading a text again returns separate data, with positions in its own file', () => {
  const text = 'a: 1\nb: [2]\n';
  (readSource(text, 'one.yaml').data as { b: number[] }).b.push(3);
  const again = readSource(text, 'other.yaml');
  expect(again.data).toEqual({ a: 1, b: [2] });
  const place = again.locate({ path: ['b', 0], at: 'value', message: '' });
  expect(place).toMatchObject({ file: 'other.yaml', line: 2, column: 5 });
});
