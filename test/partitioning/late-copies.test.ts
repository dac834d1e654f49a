/** Old messages do not make a node serve a range that has since moved away. */
import { expect, test } from 'vitest';
import { runText } from '../helpers/scenario-run.ts';

const world = `
name: what comes late
protocol: range-partitioning
options: { directory: [n1], boundaries: [k5], resend_ms: 20 }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
duration: 10s
after_schedule: stop
`;

test.each([
  ['at once', ''],
  ['after a crash', '- crash n2\n  - restart n2'],
])('an old Transfer and its Activate make no second owner %s', (_when, crash) => {
  const text = `${world}schedule:
  - fire n1 inner/directory/election/
  - request n1 get k1
  - request n1 move-range key=k1 to=n2
  - fire n1 tick
  - deliver n2<-n1 Transfer
  - fire n2 tick
  - deliver n1<-n2 Transferred
  - deliver n1<-n2 Ask
  - deliver n2<-n1 Answer
  - request n2 move-range key=k1 to=n3
  - deliver n3<-n2 Transfer
  - deliver n2<-n3 Transferred
${'  - deliver n1<-n2 Ask\n  - deliver n2<-n1 Answer\n'.repeat(3)}
  - deliver n3<-n2 Activate
  ${crash}
  - deliver n2<-n1 Transfer
  - deliver n2<-n1 Activate
`;
  expect(runText(text, '1').violation).toBeNull();
});
