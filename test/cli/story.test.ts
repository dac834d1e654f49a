/** Checks every sentence of a story against an independent observer of faults and states. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import type { Prepared } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { PATTERNS } from '../helpers/claims.ts';
import { assertTrueStories, checkStory, Overview } from '../helpers/true-story.ts';
import { slow } from '../helpers/slow.ts';

function elect(node: string, term: number): string[] {
  return ['n3', 'n4'].flatMap((voter) => [
    `deliver ${voter}<-${node} RequestVote term=${term}`,
    `deliver ${node}<-${voter} RequestVoteReply term=${term}`,
  ]);
}

/** As in Figure 8 of the Raft paper: n5 overwrites an entry at n2, and n1 then commits its copy. */
function savedEntry(snapshotThreshold: number): Prepared {
  const scenario = {
    protocol: 'raft',
    options: { snapshot_threshold: snapshotThreshold },
    cluster_config: { nodes: 5 },
    disk: { sync_ms: 0 },
    duration: '3s',
    schedule: [
      'fire n1 election',
      ...elect('n1', 1),
      'deliver n2<-n1 AppendEntries',
      'crash n1',
      'fire n5 election',
      'fire n5 election',
      ...elect('n5', 2),
      'deliver n2<-n5 AppendEntries',
      'crash n5',
      'restart n1',
      'fire n1 election',
      'fire n1 election',
      ...elect('n1', 3),
    ],
  };
  return subjectOf(JSON.stringify(scenario), '-', catalogue).prepare('1');
}

test.each([0, 1])('a dropped entry may still be committed (snapshot_threshold: %i)', (most) => {
  const story = new Overview();
  runScenario(savedEntry(most), { observers: [story] });
  const texts = story.finish().moments.map(({ text }) => text);
  expect(texts.filter((text) => text.includes('drops'))).toEqual([
    'n2 drops entry 1 of term 1, not committed so far',
    'n2 drops entry 1 of term 2, never committed',
  ]);
});

slow('the story of random faults matches what happened (seed 71)', () => {
  const unused = new Set(Object.values(PATTERNS));
  assertTrueStories(71, 15, unused);
  // Random faults seldom make a node drop entries.
  const file = 'scenarios/split-brain.yaml';
  checkStory(subjectOf(readFileSync(file, 'utf8'), file, catalogue).prepare('42'), unused);
  checkStory(savedEntry(0), unused);
  expect([...unused], 'patterns of helpers/claims.ts that no story matches').toEqual([]);
});
