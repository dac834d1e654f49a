/** A failure among random lies is told in a few lines, with the lie that has led to it. */
import { expect } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { storyJson, storyLines } from '../../sim/report/index.ts';
import { slow } from '../helpers/slow.ts';
import { plainFile } from './plain-files.ts';
import { played } from './played.ts';

slow.each([
  ['raft', 3, 'AppendEntries term=12 prev=0/0 +1 commit=0 (a lie'],
  ['raft', 2, 'AppendEntries term=10 prev=71/10 +2 commit=71 (a lie'],
  // This promise omits slot 2, which gets its second value 270 ms later.
  ['multi-paxos', 4, 'decided=5 accepted=none (a lie'],
])('%s, seed %i', async (protocol, seed, lie) => {
  const text = JSON.stringify({ ...JSON.parse(plainFile(protocol, 5, true)), seed });
  const opened = await openScenario(text, '-', catalogue, { isForRun: true });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  const { story } = played(opened.open);
  const rows = storyJson(storyLines(story).filter(({ isRecap }) => !isRecap)) ?? [];
  expect(rows.join('\n')).toContain(lie);
  expect(rows.length).toBeLessThanOrEqual(20);
});
