/** Reads a trace of the scenario that `init` writes. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { readTrace } from 'schism/trace';

const { trace } = readTrace(readFileSync('out/leader-crash-1.msgpack'));
assert.deepEqual(trace?.header.nodes, ['n1', 'n2', 'n3']);
