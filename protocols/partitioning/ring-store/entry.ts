/** Registers the ring store for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { confirmationsCurrent } from './invariants/confirmations-current.ts';
import { ringInvariants } from './invariants/index.ts';
import { progress } from './invariants/progress.ts';
import { ringsAgree } from './invariants/rings-agree.ts';
import { ownersOf } from './membership.ts';
import { mutatedRing, ringMutants } from './mutants.ts';
import { defaultOptions, type StoreOptions } from './state.ts';
import { erase, nodeName } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
import type {
  ClusterFacts,
  OptionProblem,
  ProtocolEntry,
  StatedPromises,
} from '../../../sim/scenario/index.ts';
import { mutantEntry, nodeOption } from '../../common/entry.ts';

const count = z.int().min(1).max(1000).optional();
const milliseconds = z.number().positive().max(3_600_000).optional();

const optionsSchema = z
  .strictObject({
    members: z
      .array(nodeOption())
      .min(1)
      .optional()
      .describe(
        'The initial ring members, such as [n1, n2, n3]. Other nodes wait for a join-ring ' +
          'request. Default: all nodes.',
      ),
    copies: count.describe('N: how many nodes store each key. Default: 3.'),
    write_quorum: count.describe(
      'W: how many nodes must store a write before it is confirmed. Default: 2.',
    ),
    read_quorum: count.describe('R: how many nodes must answer a read. Default: 2.'),
    virtual_nodes: count.describe('The number of ring positions per node. Default: 16.'),
    resend_ms: milliseconds.describe('How long a coordinator waits before it resends a request.'),
    gossip_ms: milliseconds.describe('How often a node compares its copies with another node.'),
    membership: z
      .enum(['whole', 'changes'], { error: 'expected whole or changes' })
      .optional()
      .describe(
        'What a message says about the ring. whole: every node. changes: only the nodes that ' +
          'have joined or left, which suits large clusters. Default: whole.',
      ),
  })
  .describe('Ring store options.');

type Written = z.output<typeof optionsSchema>;

export const consistentHashingEntry: ProtocolEntry = {
  name: 'consistent-hashing',
  description: 'Keys on a hash ring, replicated to the next nodes, with joins and leaves (Dynamo).',
  create: (mutants) => erase(mutatedRing(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems,
  optionWarnings,
  consistency: 'eventual',
  promises,
  invariants: ringInvariants(ownersOf),
  unpromised: [progress, ringsAgree],
  operations: 'map',
  // Use one copy, because no key ever moves if every node has a copy.
  searchOptions: (needs) =>
    needs.includes('quorum') ? {} : { copies: 1, write_quorum: 1, read_quorum: 1 },
  searchRequests: () => [{ type: 'join-ring' }, { type: 'leave-ring' }],
  mutants: ringMutants.map((mutant) => mutantEntry('consistent-hashing', mutant)),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs }: ClusterFacts,
): StoreOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  // An answer takes a round trip and the syncs of both sides.
  const patienceMs = Math.ceil(6 * (latencyMs + syncMs));
  return Object.freeze({
    members: written.members === undefined ? null : Object.freeze(written.members),
    copies: written.copies ?? defaultOptions.copies,
    writeQuorum: written.write_quorum ?? defaultOptions.writeQuorum,
    readQuorum: written.read_quorum ?? defaultOptions.readQuorum,
    virtualNodes: written.virtual_nodes ?? defaultOptions.virtualNodes,
    resendMs: written.resend_ms ?? Math.max(defaultOptions.resendMs, patienceMs),
    resends: defaultOptions.resends,
    gossipMs: written.gossip_ms ?? Math.max(defaultOptions.gossipMs, patienceMs),
    ...(written.membership === 'changes' && { membership: written.membership }),
  });
}

function promises(written: Readonly<Record<string, unknown>>, facts: ClusterFacts): StatedPromises {
  return {
    kept: [progress.id, ringsAgree.id],
    // A lone node has no peer that could confirm a copy.
    idle: facts.nodes === 1 ? [confirmationsCurrent.id] : [],
    progress: !givesUpEarly(options(written, facts), facts),
  };
}

/** A request takes a round trip and two syncs, and twice that if its messages are slow. */
function givesUpEarly({ resendMs, resends }: StoreOptions, facts: ClusterFacts): boolean {
  return resends * resendMs < 4 * (facts.latencyMs + facts.syncMs);
}

function optionWarnings(
  written: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  if (!givesUpEarly(options(written, facts), facts)) return [];
  const message = 'a coordinator may give up before its answers arrive; raise it';
  return [{ option: 'resend_ms', message }];
}

function optionProblems(writtenOptions: Readonly<Record<string, unknown>>, nodes: number) {
  const written: Written = optionsSchema.parse(writtenOptions);
  const names = Array.from({ length: nodes }, (_, i) => nodeName(i));
  const copies = written.copies ?? defaultOptions.copies;
  return [
    ...(written.members ?? [])
      .filter((name) => !names.includes(name))
      .map((name) => ({
        option: 'members',
        message: `expected one of n1 to n${nodes}, found "${name}"`,
      })),
    ...(['write_quorum', 'read_quorum'] as const)
      .filter((option) => (written[option] ?? 1) > copies)
      .map((option) => ({
        option,
        message: `expected at most ${copies}, the number of copies, found ${written[option]}`,
      })),
  ];
}
