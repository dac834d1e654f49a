/** The implementations on which `consensus/voting` is tried. */
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { schedules, subject, type SubjectInput } from 'schism/property';
import type { Violation } from '../../../sim/engine/index.ts';
import { withSlashes } from '../../helpers/paths.ts';
import type { Trait } from './paxos.ts';
import { protocol } from './protocol.ts';

const here = fileURLToPath(new URL('.', import.meta.url));

function cluster(module: string, nodes: number, fields: object = {}): SubjectInput {
  return {
    protocol: `./${withSlashes(relative('.', join(here, module)))}`,
    cluster_config: { nodes },
    invariants: ['consensus/voting'],
    skip: ['liveness/every-member-decides'],
    ...fields,
  };
}

export function paxos(traits: readonly Trait[], options: object = {}, nodes = 3): SubjectInput {
  return cluster('node.ts', nodes, { options: { traits, ...options } });
}

const GLUE = '../../corpus/whole-class/glue';

export const safeVariants: Readonly<Record<string, SubjectInput>> = {
  'asynchronous storage': paxos(['proposes-while-writing'], { storage: 'async' }),
  'writes in batches': paxos(['proposes-while-writing'], { storage: 'batches' }),
  'a mutex around slow writes': paxos([], { storage: 'batches', hasMutex: true }),
  'values learned from peers': paxos(['learns-into-votes', 'copies-votes'], {}, 5),
  'promises raised in memory': paxos(['raises-promise-in-memory', 'resigns-aloud'], {}, 5),
  compaction: paxos(['compacts'], { showsCompacted: false }),
  'a small quorum of phase 1': paxos([], { quorums: { prepare: 2, accept: 3 } }, 4),
  'a small quorum of phase 2': paxos([], { quorums: { prepare: 3, accept: 2 } }, 4),
  'pairs, and a promise for each slot': paxos(['promises-per-slot', 'compacts'], {
    hasPairs: true,
  }),
  'changes of members, snapshots and pairs': cluster(`${GLUE}/paxos.ts`, 5),
  'a protocol with changes of members and snapshots': cluster('protocol.ts', 4, {
    skip: [],
    options: { snapshot_threshold: 3, window: 2, acceptors: ['n1', 'n2', 'n3'] },
  }),
  PBFT: cluster(`${GLUE}/pbft.ts`, 4),
  'PBFT with lies': cluster(`${GLUE}/pbft.ts`, 4, { network_assumptions: { byzantine: true } }),
};

interface Tried {
  /** How many values passed. */
  readonly passed: number;
  readonly violation: Violation | null;
}

/** Stops at the first violation. */
export function tryValues(scenario: SubjectInput, numRuns: number, seed = 1): Tried {
  let passed = 0;
  let violation: Violation | null = null;
  const module = scenario.protocol.endsWith('protocol.ts') ? { protocol } : undefined;
  const property = fc.property(schedules(subject(scenario, module)), (run) => {
    if (run.holds()) passed++;
    else violation = run.violation;
    return violation === null;
  });
  const { failed, errorInstance } = fc.check(property, { seed, numRuns, endOnFailure: true });
  if (failed && violation === null) throw errorInstance;
  return { passed, violation };
}
