/** `consensus/one-vote` is on by default, and counts only the votes that a replica has sent. */
import { expect } from 'vitest';
import { unfolded } from '../../helpers/shown.ts';
import { slow } from '../../helpers/slow.ts';
import { classProject } from '../project.ts';
import { scripted } from './scripted.ts';

const { run } = classProject();

const RESTART = { faults: [{ at: '150ms', crash: 'n1', for: '9ms' }] };
const FIRST = "vote(1, 'a')";
const ofKind = (type: string, value: string) =>
  `votes.push({ type: '${type}', height, view: 1, value: '${value}' }); tell()`;

async function outcomeOf(first: string, second: string, fields: object) {
  const source = scripted([
    ['n1', first],
    ['n1', second],
  ]);
  const { code, text } = await run(source, { cluster_config: { nodes: 4 }, ...fields });
  return { code, text: unfolded(text) };
}

slow.each([
  ['another value', "vote(1, 'b')", {}, 'and for "b" (height 1, view 1)'],
  ['nil', 'vote(1, null)', {}, 'and for null'],
  ['another value after a restart', "vote(1, 'b')", RESTART, 'and, after a restart, for "b"'],
])('a second vote for %s fails', async (_, second, fields, message) => {
  const { code, text } = await outcomeOf(FIRST, second, fields);
  expect(code, text).toBe(1);
  expect(text).toContain(`✗ consensus/one-vote: n1 votes for "a" ${message}`);
});

slow.each([
  ['the same vote', FIRST, FIRST, RESTART],
  ['a vote in the next view', FIRST, "vote(2, 'b')", {}],
  ['a vote at the next height', FIRST, "height++; vote(1, 'b')", {}],
  ['a vote of another kind', ofKind('prevote', 'a'), ofKind('precommit', 'b'), {}],
  ['a vote in place of one that was never sent', "cast(1, 'a')", "vote(1, 'b')", RESTART],
])('%s passes', async (_, first, second, fields) => {
  const { code, text } = await outcomeOf(first, second, fields);
  expect(code, text).toBe(0);
  expect(text).toMatch(/holds +consensus\/one-vote/);
});
