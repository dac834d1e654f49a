/** The story of a class's stall shows its cause. */
import { describe, expect, test } from 'vitest';
import { classProject } from './project.ts';

const { run } = classProject();
const NAMED = { invariants: ['liveness/every-member-decides'] };

/** The commands of a check of progress, as a search saves them. They take 20 s. */
const COMMANDS = [200, 200, 200, 400, 1000, 2000, 2000, 2000, 4000, 4000, 4000].flatMap((ms, i) => [
  `request n1 put key=progress value=${i + 1}`,
  `run ${ms}ms`,
]);

const check = (source: string) => run(source, { ...NAMED, schedule: COMMANDS, duration: '20s' });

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
    const { code, text } = await check(stalled({ submit }));
    expect(code).toBe(1);
    expect(text).toContain(`put key=progress value=1 (${told}`);
  });
});

test('views that rise are told, and a steady view is not', async () => {
  const rising = await check(stalled({ body: 'view++' }));
  expect(rising.text).toMatch(/meanwhile n1 n2 n3 rise from view \d+ to view \d\d/);
  const steady = await check(stalled({ body: 'host.send("n1", { type: "ping" })' }));
  expect(steady.text).toContain('This has repeated to the end');
  expect(steady.text).not.toContain('meanwhile');
});

test('different members are told with their remedy, and equal members are not', async () => {
  const observed = "electorates: [host.id === 'n3' ? ['n2', 'n3'] : host.nodes]";
  const different = await check(stalled({ observed }));
  expect(different.text).toContain('different members: n1 and n2 take n1 n2 n3; n3 takes n2 n3');
  expect(different.text).toContain('pre-votes');
  const equal = await check(stalled({ observed: 'electorates: [host.nodes]' }));
  expect(equal.code).toBe(1);
  expect(equal.text).not.toContain('pre-votes');
});

test('the final state has the timers of each node, or says that it has none', async () => {
  const body =
    "if (host.id !== 'n1') clearInterval(beat); else setTimeout(function wait() {}, 6e4)";
  const source = stalled({ body }).replace('setInterval', 'const beat = setInterval');
  const { text } = await check(source);
  expect(text).toMatch(/pending timers of n1: .*\.js:3\); wait of 60000 ms \(\S+\.js:3\)/);
  expect(text).toContain('n2 n3 have no pending timer');
});

test("a long story has each step of the schedule, and the stuck node's last change", async () => {
  const source = `export default (host) => {
    let beats = 0;
    setInterval(function beat() {
      const ping = { type: 'ping' + (beats % 12), padding: '-'.repeat(50) };
      for (const to of host.peers) host.send(to, ping);
      if (host.id !== 'n3' || beats < 30) beats++;
    }, 100);
    return { receive() {}, submit: () => false, observe: () => ({ decisions: [], beats }) };
  };`;
  const rounds = Array.from({ length: 10 }, (_, i) => ['fire n1 beat', `deliver n2<-n1 ping${i}`]);
  const schedule = [...rounds.flat(), 'pause n2', 'resume n2', ...COMMANDS];
  const { text } = await run(source, { ...NAMED, schedule, duration: '25s' });
  expect(text).toContain('the lines above are a selection');
  for (let i = 0; i < 10; i++) expect(text).toMatch(new RegExp(`ms  n1 → n2 ping${i} `));
  expect(text).toContain('n3 sets beats=30');
});
