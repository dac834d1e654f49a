/** A run of requirements has the Byzantine nodes that the advice assumes, if they fit. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/subject.ts';
import { liarsIn } from '../../sim/scenario/index.ts';

test.each([
  [{ nodes: 5, failure_tolerance: 0 }, {}, 1],
  [{ nodes: 7, failure_tolerance: 0 }, {}, 1],
  [{ nodes: 7, failure_tolerance: 2 }, {}, 2],
  [{ nodes: 3, failure_tolerance: 0 }, {}, 0],
  [{ nodes: 5, failure_tolerance: 0 }, { faults: [] }, 0],
])('%j with %j keeps its nodes, of which %i lie', (cluster, more, liars) => {
  const problem = {
    problem_type: 'consensus',
    cluster_config: cluster,
    network_assumptions: { byzantine: true },
    ...more,
  };
  const { scenario } = subject(JSON.stringify(problem));
  expect(scenario.cluster_config.nodes).toBe(cluster.nodes);
  expect(liarsIn(scenario).drawn).toBe(liars);
});
