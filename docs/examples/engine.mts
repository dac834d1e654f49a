/** Runs one simulation without the pipeline of a command. */
import assert from 'node:assert/strict';
import { run, timed, World } from 'schism/engine';
import { subject } from 'schism/property';

const raft = subject({ protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s' });
const { world, limits } = raft.prepare('1');
assert.equal(run(new World(world, timed), limits).violation, null);
