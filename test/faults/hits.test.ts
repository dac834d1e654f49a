/** What a test is told about faults that hit nothing. `table.test.ts` checks the counts. */
import { expect, test } from 'vitest';
import { latestFaultText } from '../../sim/faults/index.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { runText } from '../helpers/scenario-run.ts';
import { RAFT, run, search, verdictOf } from '../reasons/example.ts';

const folder = temporaryFolder();

const ADDRESS = { at: '500ms', 'new-address': 'n1' };

test.each([
  ['a timeline', run({ ...RAFT, faults: [ADDRESS] })],
  ['a model', search(4, { ...RAFT, faults: ['dns', 'crash'] })],
])('under %s, a kind that hits nothing is inconclusive', async (_, example) => {
  const { reasons } = await verdictOf(example, folder);
  expect(reasons.map(({ code }) => code)).toContain('fault-hit-nothing');
});

function storyOf(fault: object, atMs: number): string | null {
  const scenario = { name: 'a story', ...RAFT, faults: [{ at: `${atMs}ms`, ...fault }] };
  let told: string | null = null;
  runText(JSON.stringify(scenario), '1', (world) => {
    if (world.struck?.event === world.eventIndex) told = latestFaultText(world, world.struck.done);
  });
  return told;
}

test('a story tells no effect that a fault has not had', () => {
  expect(storyOf({ corrupt: 'n1' }, 900)).toBe('n1 is killed, and its disk is damaged');
  expect(storyOf({ corrupt: 'n1' }, 1)).toBe('n1 is killed, and nothing on disk can be damaged');
  expect(storyOf({ dns: 'n1' }, 1)).toContain('does not apply to these nodes');
});

test('no old message holds up a fifo link', () => {
  const faults = [{ at: '500ms', 'replay-old': 1 }];
  const sentWith = (keys: object): number => {
    const scenario = { name: 'old', ...RAFT, network_assumptions: { fifo: true }, ...keys };
    return runText(JSON.stringify(scenario), '1').counters.sent;
  };
  expect(sentWith({ faults })).toBe(sentWith({}));
});
