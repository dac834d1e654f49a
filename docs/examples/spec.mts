/** The advisor, and arithmetic that needs no simulation. */
import assert from 'node:assert/strict';
import { advise, calculateQuorum, contextSchema, defaultRetry, outputOf } from 'schism/spec';
import { retryDelayMs, validateClusterConfig } from 'schism/spec';

assert.equal(calculateQuorum(5), 3);
assert.equal(validateClusterConfig({ nodes: 5, failureTolerance: 3 }).valid, false);
assert.equal(
  retryDelayMs({ ...defaultRetry, jitterFactor: 0 }, 3, () => 0),
  200,
);

const context = contextSchema.parse({ problem_type: 'consensus', cluster_config: { nodes: 5 } });
assert.equal(outputOf(advise(context)).configuration.quorum_size, 3);
