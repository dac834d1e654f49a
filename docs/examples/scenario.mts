/** Edits the text of a scenario, and reads a duration in microseconds. */
import assert from 'node:assert/strict';
import { editScenario, parseDuration } from 'schism/scenario';

assert.equal(editScenario('seed: 1\n', [{ path: ['seed'], value: 2 }]), 'seed: 2\n');
assert.equal(parseDuration('1.5s'), 1_500_000);
