/** Attacks find missing checks in a PBFT class that numbers its replicas and counts ticks. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { schedules, subject } from '../../sim/frontends/property/index.ts';
import { FLAWS } from '../corpus/numbered-pbft/flaws.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const read = (file: string) => readFileSync(`test/corpus/numbered-pbft/${file}`, 'utf8');

// About 3 runs in 100 find the first flaw, and 13 the second.
slow.each([
  ['pre-prepare-sender', 300, 'consensus/voting'],
  ['new-view-proof', 60, 'consensus/voting'],
  ['no flaw', 30, undefined],
])('%s', (name, numRuns, expected) => {
  const { find = '', replace = '' } = FLAWS[name] ?? {};
  const protocol = join(folder, `${name}.mjs`);
  const glue = read('node.mjs').replace(/^import .*/m, '');
  writeFileSync(protocol, read('pbft.mjs').replace(find, replace) + glue);
  const cluster = subject({
    protocol,
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine: true },
    invariants: ['consensus/voting'],
  });
  const property = fc.property(schedules(cluster, { strategy: 'attack' }), (run) => run.holds());
  const { counterexample } = fc.check(property, { seed: 2, numRuns, endOnFailure: true });
  expect(counterexample?.[0].violation?.invariant).toBe(expected);
});
