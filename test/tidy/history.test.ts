/** The rule against history rejects a release's number, unless it explains a stored format. */
import { expect, test } from 'vitest';
import { checkHistory } from './history.ts';

test.each([
  ['Up to 0.12.0, the search missed this bug.', [1]],
  ['Traces have a story.\n\nIt was slower on 0.9.0.', [3]],
  ['| a trace of 0.5.0 |\n| 3 s on 0.5.0 |', [2]],
  ['Journals up to\n0.13.0 lack this field.', []],
  ["Install schism-0.15.0.tgz, write `'0.14.0'`, and listen on 10.0.1.0.", []],
])('%j has history in the lines %j', (text, lines) => {
  expect(checkHistory({ path: 'a.md', text }).map(({ line }) => line)).toEqual(lines);
});
