/** The wording rule finds dialect in comments, messages and docs, and leaves names alone. */
import { expect, test } from 'vitest';
import { read } from './source.ts';
import { checkWording, proseOf } from './wording.ts';

function inCode(text: string) {
  const source = read({ path: 'a.ts', text });
  return checkWording(source, proseOf(text, source.code)).map(({ message }) => message);
}

test('a comment and a message are rejected, with the replacement', () => {
  expect(inCode('// A liar votes twice.')).toEqual(['"liar": say "Byzantine node"']);
  expect(inCode('fail(`${n} is under way`);')).toEqual([
    '"under way": say "in flight" or "in progress"',
  ]);
});

test('identifiers and released names pass', () => {
  expect(inCode("const liars = heal('liars'); // See `{liars}`.")).toEqual([]);
});

test('a page is rejected with its line', () => {
  const text = '# Time\n\nWho gives `time` waits so long.\nIt takes so long that it fails.\n';
  expect(checkWording({ path: 'a.md', text })).toMatchObject([{ line: 3 }, { line: 3 }]);
});
