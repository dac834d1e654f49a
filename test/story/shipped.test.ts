/** A short failure is told whole, in each protocol's own terms. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Violation } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario, subjectOf } from '../../sim/load/run/index.ts';
import {
  describe as describeFailure,
  findDistinct,
  type ShrunkFailure,
} from '../../sim/pipeline/index.ts';
import { storyFor } from '../../sim/report/index.ts';
import { readTrace, replayPrepared, type StoryData, type Trace } from '../../sim/trace/index.ts';
import { BUGS } from '../bench/class/bugs.ts';
import { slow } from '../helpers/slow.ts';
import { expectWhole } from './whole.ts';

function storyOf(path: string) {
  const trace = readTrace(readFileSync(path)).trace as Trace;
  const { scenario, seed } = trace.header;
  const subject = subjectOf(scenario.text, scenario.file, catalogue);
  const teller = storyFor(subject.scenario);
  let world!: Parameters<typeof teller.begin>[0];
  const witness = { begin: (made: typeof world) => void (world = made), afterEvent() {} };
  replayPrepared(trace, subject.prepare(seed), [teller, witness]);
  return { trace, story: teller.finish(), violation: world.violation as Violation };
}

const textOf = (path: string) =>
  storyOf(path)
    .story.moments.filter(({ isRecap }) => !isRecap)
    .map(({ text, mark }) => (mark ? `▶ ${text}` : text));

const shipped = readdirSync('traces', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.msgpack'))
  .toSorted();

test.each(shipped)('%s is told whole', (name) => {
  const { trace, story, violation } = storyOf(`traces/${name}`);
  expectWhole(story, trace, violation);
});

test('a regular election is one line, and a restart says what the node has forgotten', () => {
  expect(textOf('traces/raft/vote-not-persisted.msgpack')).toEqual([
    'n1 n2 n3 start with empty logs',
    '▶ n1 becomes leader of term 1 (votes: n1 n2), appends entry 1',
    'n2 crashes and restarts: n2 forgets its vote for n1',
    '▶ n3 becomes leader of term 1 (votes: n2 n3), appends entry 1',
  ]);
});

test('Paxos is not told in the words of Raft', () => {
  const paxos = shipped.filter((name) => name.startsWith('multi-paxos'));
  const all = paxos.flatMap((name) => textOf(`traces/${name}`)).join('\n');
  expect(all).toContain('promises');
  expect(all).not.toMatch(/stood for election|\bterm \d|\bcommits\b/);
});

for (const bug of BUGS) {
  slow(`the bug ${bug} of a class is told whole`, async () => {
    const scenario = { protocol: './as-class.ts', cluster_config: { nodes: 3 }, options: { bug } };
    const opened = await openScenario(JSON.stringify(scenario), 'test/bench/class/-', catalogue);
    if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
    const { failures } = await findDistinct({ subject: opened.open, seed: '1' }, { runs: 5000 });
    const { storyData, kept, violation } = describeFailure(
      failures[0] as ShrunkFailure,
      opened.open,
    );
    expectWhole(storyData as StoryData, kept?.trace as Trace, violation);
  });
}
