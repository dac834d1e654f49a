/** A run that records its steps only after it has failed tells the same story. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { playingAgain, storyFor } from '../../sim/report/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';

function toldTwice(name: string) {
  const subject = subjectOf(readFileSync(`scenarios/${name}.yaml`, 'utf8'), '-', catalogue);
  const prepare = () => subject.prepare(String(subject.scenario.seed));
  const playAgain = vi.fn(playingAgain(subject.text, prepare(), prepare));
  const stories = [storyFor(subject), storyFor(subject, playAgain)];
  runScenario(prepare(), { observers: stories });
  const [recorded, deferred] = stories.map((story) => story.finish());
  expect(deferred).toEqual(recorded);
  return playAgain.mock.calls.length;
}

slow.each([
  ['split-brain', 0],
  ['raft/stale-read', 1],
  ['raft/figure-8-unreliable', 1],
  // The run goes on beyond the recorded steps.
  ['raft/lease-beyond-bound', 1],
  ['paxos/duelling-without-back-off', 1],
  ['pbft/client-trusting-f-replies', 1],
  // Its overview tells it.
  ['replication/fencing-token', 0],
])('%s is played again %i times', (name, times) => {
  expect(toldTwice(name)).toBe(times);
});

test('a schedule, or a text that names a module, is never played again', () => {
  const text = readFileSync('scenarios/raft/figure-8.yaml', 'utf8');
  const scripted = subjectOf(text, '-', catalogue).prepare('1');
  expect(playingAgain(text, scripted, () => scripted)).toBeUndefined();
  const plain = { ...scripted, prefix: [] };
  expect(playingAgain(text, plain, () => plain)).toBeDefined();
  expect(playingAgain('protocol: ./lock.ts', plain, () => plain)).toBeUndefined();
});
