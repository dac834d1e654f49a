/** A certificate or an execution is invisible to other nodes until it is on disk. */
import { describe, expect, test } from 'vitest';
import type { PbftState } from '../../protocols/pbft/state.ts';
import { runText } from '../helpers/scenario-run.ts';

/** n4 executes x and loses it; n3 is down, and n1 lies by forgetting. */
const text = `
name: an execution is lost in a crash
protocol: pbft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n1] }
disk: { sync_ms: 1 }
duration: 3s
schedule:
  - request n1 put x 1
  - deliver n1 disk
  - drop n2<-n1 PrePrepare
  - deliver n3<-n1 PrePrepare
  - deliver n4<-n1 PrePrepare
  - deliver n3 disk
  - deliver n4 disk
  - deliver n3<-n4 Prepare
  - deliver n1<-n4 Prepare
  - deliver n1<-n3 Prepare
  - deliver n3 disk
  - deliver n1 disk
  - drop n2<-n3 Prepare
  - deliver n4<-n3 Prepare
  - deliver n4<-n1 Commit
  - deliver n4<-n3 Commit
  - crash n4
  - crash n3
  - { amnesia: [n1] }
  - request n1 put y 2
  - deliver n1 disk
  - deliver n2<-n1 PrePrepare
  - restart n4
  - request n4 put z 3
`;

test('a null request may take the number of one whose only execution a crash has undone', () => {
  const { violation, nodes } = runText(text, '1');
  expect(violation).toBeNull();
  const executed = (nodes[1]?.state as PbftState | undefined)?.log.at(1);
  expect(executed?.batch).toEqual([]);
});

test('a checkpoint that a crash has undone contradicts no later one', () => {
  expect(runText(`${text}options: { checkpoint_interval: 1 }`, '1').violation).toBeNull();
});

/** Returns the invariant that these steps violate, or null. */
function violated(nodes: number, steps: readonly unknown[], more: object = {}): string | null {
  const scenario = {
    protocol: 'pbft',
    cluster_config: { nodes },
    disk: { sync_ms: 1 },
    schedule: steps,
    duration: '100ms',
    ...more,
  };
  return runText(JSON.stringify(scenario), '1').violation?.invariant ?? null;
}

describe('a replica that is alone', () => {
  const again = ['crash n1', 'restart n1', 'request n1 put x 2'];

  test.each([1, 16])('may use a number again that its disk lacks (checkpoints: %i)', (interval) => {
    const options = { checkpoint_interval: interval };
    expect(violated(1, ['request n1 put x 1', ...again], { options })).toBeNull();
  });

  test('is reported if its disk has lost a number that it had stored', () => {
    const fsync = { disk: { nodes: 'n1', problem: 'lying-fsync' } };
    const steps = [fsync, 'request n1 put x 1', ...again];
    const more = { disk: { sync_ms: 0 }, invariants: ['pbft/prepared-unique'] };
    expect(violated(1, steps, more)).toBe('pbft/prepared-unique');
  });
});

test('a backup may prepare another request if a crash has lost its first prepare', () => {
  const steps = [
    'request n1 put x 1',
    'deliver n1 disk',
    'deliver n2<-n1 PrePrepare',
    'deliver n2 disk',
    'deliver n3<-n2 Prepare',
    'deliver n3<-n1 PrePrepare',
    'drop n4<-n1 PrePrepare',
    'crash n3',
    'restart n3',
    { amnesia: ['n1'] },
    'request n1 put x 2',
    'deliver n1 disk',
    'deliver n3<-n1 PrePrepare',
    'deliver n4<-n1 PrePrepare',
  ];
  expect(violated(4, steps, { network_assumptions: { byzantine: ['n1'] } })).toBeNull();
});

test('a primary that crashes after the first write of its view keeps the numbers of O', () => {
  const steps = [
    'request n1 put x 1',
    'deliver n1 disk',
    'deliver n2<-n1 PrePrepare',
    'deliver n2 disk',
    'deliver n1<-n2 Prepare',
    'deliver n2 disk',
    'fire n2 view-change',
    'deliver n1 disk',
    'deliver n2 disk',
    'deliver n1<-n2 ViewChange',
    'deliver n1 disk',
    'deliver n2<-n1 ViewChange',
    'deliver n2 disk',
    'crash n2',
    'restart n2',
    'request n2 put x 2',
  ];
  const scenario = { protocol: 'pbft', cluster_config: { nodes: 3 }, disk: { sync_ms: 1 } };
  const text = JSON.stringify({ ...scenario, schedule: steps, after_schedule: 'stop' });
  const state = runText(text, '1').nodes[1]?.state;
  const { view, isActive, slots } = state as PbftState;
  const values = slots.list.map(({ batch }) => batch?.[0]?.command);
  expect([view, isActive, values]).toMatchObject([1, true, [{ value: 1 }, { value: 2 }]]);
});
