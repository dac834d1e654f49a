/** The schedule with which a fix is checked, for a run that was saved as it was played. */
import { assert, expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { knownIn } from '../../sim/pipeline/index.ts';
import { recordWholeRun } from '../../sim/play/play.ts';

test('a delayed request stands where it arrived', () => {
  const written = subject({
    protocol: 'raft',
    cluster_config: { nodes: 3 },
    schedule: ['request n1 put x 1', 'crash n2'],
  });
  const trace = recordWholeRun(written, '1')?.trace;
  const [made, arrival, crash] = trace?.events ?? [];
  assert(trace?.footer && made && arrival && crash);
  const violation = { invariant: 'raft/election-safety', message: '', event: 2, at: 0 };
  const played = {
    ...trace,
    header: { ...trace.header, asPlayed: true as const },
    events: [made, { ...crash, index: 1 }, { ...arrival, index: 2 }],
    footer: { ...trace.footer, violation: { ...violation, node: null, facts: [] } },
  };
  expect(knownIn(played, written)?.subject.text).toMatch(/crash n2[^]*request n1 put/);
});
