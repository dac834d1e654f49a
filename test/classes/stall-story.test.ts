/** The story of a class's stall shows its cause. */
import { describe, expect, test } from 'vitest';
import { classProject } from './project.ts';

const { search } = classProject();
const NAMED = { invariants: ['liveness/every-member-decides'] };

/** A class that never decides. n1 leads. */
function stalled({ submit = 'return false', observed = '', body = '' }) {
  return `export default (host) => {
    let view = 0;
    setInterval(() => { ${body} }, 500);
    return {
      receive() {},
      submit() { ${submit} },
      observe: () => ({
        decisions: [], view, role: host.id === 'n1' ? 'leader' : 'follower', ${observed}
      }),
    };
  };`;
}

describe('the first command that reached a node', () => {
  test.each([
    ['return false', 'submit returned false'],
    ["throw new Error('not now')", 'submit threw Error: not now'],
    ['return new Promise(() => {})', 'submit has not answered after'],
    ['return new Promise((end) => setTimeout(() => end(7), 50))', 'submit returned 7'],
  ])('if submit does `%s`', async (submit, told) => {
    const { code, text } = await search(stalled({ submit }), NAMED);
    expect(code).toBe(1);
    expect(text).toContain(`put key=progress value=1 (${told}`);
  });
});

test('views that rise are told, and a steady view is not', async () => {
  const rising = await search(stalled({ body: 'view++' }), NAMED);
  expect(rising.text).toMatch(/meanwhile n1 n2 n3 rise from view \d+ to view \d\d/);
  const steady = await search(stalled({ body: 'host.send("n1", { type: "ping" })' }), NAMED);
  expect(steady.text).toContain('This has repeated to the end');
  expect(steady.text).not.toContain('meanwhile');
});

test('different members are told with their remedy, and equal members are not', async () => {
  const observed = "electorates: [host.id === 'n3' ? ['n2', 'n3'] : host.nodes]";
  const different = await search(stalled({ observed }), NAMED);
  expect(different.text).toContain('different members: n1 and n2 take n1 n2 n3; n3 takes n2 n3');
  expect(different.text).toContain('pre-votes');
  const equal = await search(stalled({ observed: 'electorates: [host.nodes]' }), NAMED);
  expect(equal.code).toBe(1);
  expect(equal.text).not.toContain('pre-votes');
});
