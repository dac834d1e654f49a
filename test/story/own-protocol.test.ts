/** The story of a user's protocol, whatever that puts in its states and messages. */
import { expect, test } from 'vitest';
import { subject } from 'schism/property';
import { storyFor } from '../../sim/report/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import * as lock from '../examples/lock.ts';
import { played } from './played.ts';
import { expectWhole } from './whole.ts';

/** n1 takes the lock back while n2, which has stalled, still holds it. */
const STALL = [
  'fire n2 want',
  'deliver n1<-n2 Acquire',
  'deliver n2<-n1 Grant',
  'fire n1 lease',
  'fire n3 want',
  'deliver n1<-n3 Acquire',
  'deliver n3<-n1 Grant',
];

function stalled(changes: Partial<typeof lock.protocol> = {}) {
  const scenario = {
    protocol: './lock.ts',
    cluster_config: { nodes: 3 },
    options: { lease: true },
    disk: { sync_ms: 0 },
    schedule: STALL,
  };
  return subject(scenario, { ...lock, protocol: { ...lock.protocol, ...changes } });
}

test('a timer that is overdue at the violation gets a line', () => {
  const { text, story, trace, violation } = played(stalled());
  expect(text).toMatch(/n2's done timer is due, but has still not fired \d+ ms later/);
  expect(text).toMatch(/n1's lease timer fires: n1 sets holder=null\n/);
  expectWhole(story, trace, violation);
});

test('a text stays on its row, and cannot steer the terminal', () => {
  const hostile = `a\n  1 ms  b\u001B[2J\u202E${'c'.repeat(5000)}`;
  const { text } = played(
    stalled({ describe: () => hostile, summary: (state) => hostile + state.loan }),
  );
  expect(text).toContain('n2 → n1 Acquire a   1 ms  b [2J ccc');
  expect(text.replaceAll('\n', '')).not.toMatch(/\p{Cc}|\p{Bidi_Control}/u);
  expect(text).not.toContain('c'.repeat(400));
});

test('a message that `describe` cannot describe is shown by its fields', () => {
  const throwing = stalled({
    describe() {
      throw new Error('no such field');
    },
  });
  const teller = storyFor(throwing);
  runScenario(throwing.prepare('1'), { observers: [teller] });
  expect(JSON.stringify(teller.finish())).toContain('n1 → n2 Grant loan=1');
});

test('a state that is too large is named once, and the messages are still told', () => {
  const start: typeof lock.protocol.start = (...given) => ({
    ...lock.protocol.start(...given),
    ballast: 'x'.repeat(30_000),
  });
  const { text } = played(stalled({ start }));
  expect(text.match(/n1 has a state that the story cannot follow/g)).toHaveLength(1);
  expect(text).toContain('n1 → n3 Grant loan=2');
});
