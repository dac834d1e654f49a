/** Moving data is neither lost nor reported too early. A search found these schedules. */
import { expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';

interface Move {
  readonly what: string;
  readonly protocol: string;
  readonly options?: string;
  readonly steps: string;
}

const moves: readonly Move[] = [
  {
    what: 'a copy stays while the directory has decided nothing yet',
    protocol: 'range-partitioning',
    options: '{ directory: [n1], boundaries: [k5] }',
    steps: `
      - request n1 move-range key=k1 to=n2
      - deliver n2<-n1 Transfer
      - deliver n1<-n2 Transferred
      - fire n1 inner/directory/election/
      - fire n2 tick
      - deliver n1<-n2 Ask
      - deliver n2<-n1 Answer
      - fire n1 ask
      - fire n1 tick`,
  },
  {
    what: 'a range that is moved to its owner stays where it is',
    protocol: 'range-partitioning',
    options: '{ directory: [n1], boundaries: [k5] }',
    steps: `
      - fire n1 inner/directory/election/
      - request n1 move-range key=k1 to=n1
      - request n1 put k1 1`,
  },
  {
    what: 'a copy that a ring of one node confirmed counts while the ring grows',
    protocol: 'consistent-hashing',
    steps: `
      - request n2 leave-ring
      - deliver n1<-n2 Handover
      - request n1 put k1 2
      - request n2 join-ring
      - deliver n1<-n2 Handover`,
  },
];

test.each(moves)('$what', ({ what, protocol, options = '{}', steps }) => {
  const text = `
name: ${what}
protocol: ${protocol}
options: ${options}
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
schedule:${steps}
after_schedule: stop
`;
  const world = runText(text, '1');
  const held = world.nodes.flatMap(({ state }) => (state as { held?: object[] }).held ?? []);
  expect(world.violation).toBeNull();
  if (protocol === 'range-partitioning') expect(held).toHaveLength(2);
});
