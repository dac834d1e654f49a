/** Registers Multi-Paxos for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { initialDisks, initialProblems } from './entry-initial.ts';
import { optionWarnings, promises, timeouts } from './entry-promises.ts';
import { internal, multiPaxosInvariants, further } from './invariants/index.ts';
import { multiPaxosMutants, mutatedMultiPaxos } from './mutants/index.ts';
import { scaledOptions, type MultiPaxosOptions } from './options.ts';
import { administrationProblem } from './reconfiguration.ts';
import { erase, merged, nodeName } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { ClusterFacts, ProtocolEntry, ScriptCommand } from '../../sim/scenario/index.ts';
import { mutantEntry, nodeOption } from '../common/entry.ts';

const count = (least: number) => z.int().min(least).max(1_000_000_000).optional();
const milliseconds = z.number().positive().max(3_600_000).optional();
const names = z.array(nodeOption()).min(1).optional();
const quorum = z.int().min(1).max(1000).optional();

const optionsSchema = z
  .strictObject({
    proposers: names.describe('The nodes that may lead, such as [n1, n2]. Default: all acceptors.'),
    acceptors: names.describe(
      'The initial acceptors, such as [n1, n2, n3]. Other nodes become acceptors when a ' +
        'change-membership request adds them. Default: all nodes.',
    ),
    learners: names.describe(
      'The nodes that apply chosen values. Must include all proposers. Default: all nodes.',
    ),
    prepare_quorum: quorum.describe(
      'The phase 1 quorum: how many promises a leader needs. Default: a majority. It grows when ' +
        'acceptors are added, so that the quorums still overlap.',
    ),
    accept_quorum: quorum.describe(
      'The phase 2 quorum: how many acceptances choose a value. Default: a majority. The two ' +
        'quorums must overlap (Flexible Paxos), so their sum must exceed the number of acceptors.',
    ),
    window: count(1).describe(
      'α: how many slots beyond the decided prefix may be proposed at once. A new ' +
        'configuration takes effect after this many slots. Default: 16.',
    ),
    election_timeout_ms: z
      .tuple([z.number().min(0).max(3_600_000), z.number().min(0).max(3_600_000)], {
        error: 'expected a minimum and a maximum, such as [150, 300]',
      })
      .refine(([least, most]) => least <= most, { error: 'expected the smaller number first' })
      .optional()
      .describe(
        'How long a proposer waits without a leader before it starts phase 1, as a range in ' +
          'milliseconds. The maximum doubles after a failed campaign, at most twice. Default: ' +
          'scaled to the latency.',
      ),
    heartbeat_ms: milliseconds.describe(
      'The heartbeat interval in milliseconds. Default: a third of the minimum election timeout.',
    ),
    reads: z
      .enum(['log', 'lease', 'local'])
      .optional()
      .describe(
        'How a get is answered. log (default): through the log. lease: by the master, while ' +
          'its lease is valid. local (unsafe): by any node that believes it is the leader, from ' +
          'its own state.',
      ),
    lease_ms: milliseconds.describe(
      'How long an acceptor ignores other proposers after hearing from the master.',
    ),
    clock_drift_ppm: z
      .int()
      .min(0)
      .max(900_000)
      .optional()
      .describe('The maximum clock drift, in parts per million. Default: 200000.'),
    snapshot_threshold: count(0).describe(
      'Take a snapshot and compact the log after this many applied slots; 0 means never. ' +
        'Default: 1000.',
    ),
    trailing_slots: count(0).describe(
      'How many applied slots are kept after a snapshot. Default: 0.',
    ),
  })
  .describe('Multi-Paxos options.');

type Written = z.output<typeof optionsSchema>;

export const multiPaxosEntry: ProtocolEntry = {
  name: 'multi-paxos',
  description: 'A replicated log of numbered proposals that tolerates crashes (Lamport).',
  create: (mutants) => erase(mutatedMultiPaxos(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  searchOptions: (needs) => ({
    window: needs.includes('membership') ? 2 : 4,
    snapshot_threshold: needs.includes('snapshot') ? 1 : 0,
  }),
  consistency: 'linearizable',
  weakenedBy: ['reads'],
  promises: (written, facts) => promises(options(written, facts, []), facts),
  invariants: multiPaxosInvariants,
  unpromised: further,
  promisesProgress: true,
  internal: internal.map(({ id }) => id),
  mutants: multiPaxosMutants.map((mutant) => mutantEntry('multi-paxos', mutant, mutant.options)),
  initialAcceptors: {
    problems(nodes, writtenOptions) {
      const written: Written = optionsSchema.parse(writtenOptions);
      const acceptors = written.acceptors ?? nodes.map((_, i) => nodeName(i));
      return initialProblems(nodes, { acceptors, ...quorumsOf(written, acceptors.length) });
    },
    disks: (nodes, all) => initialDisks(nodes, all as MultiPaxosOptions),
  },
  optionProblems,
  optionWarnings: (written, facts) => optionWarnings(written, options(written, facts, []), facts),
  timeouts: (written, facts) => timeouts(written, options(written, facts, []), facts),
  searchRequests,
  requestProblem: administrationProblem,
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
  mutants: readonly string[],
): MultiPaxosOptions {
  const written: Written = optionsSchema.parse(writtenOptions);
  const needed = multiPaxosMutants.filter(({ id }) => mutants.includes(id));
  const { latencyMs, syncMs, deduplicate, dedupWindowMs } = facts;
  const [electionTimeoutMinMs, electionTimeoutMaxMs] = written.election_timeout_ms ?? [];
  const heartbeatMs =
    electionTimeoutMinMs === undefined
      ? undefined
      : Math.max(1, Math.floor(electionTimeoutMinMs / 3));
  const all = Object.assign(
    merged(scaledOptions(latencyMs, syncMs), { deduplicate, dedupWindowMs }),
    ...needed.map((mutant) => mutant.options ?? {}),
    defined({
      proposers: written.proposers && Object.freeze(written.proposers),
      acceptors: written.acceptors && Object.freeze(written.acceptors),
      learners: written.learners && Object.freeze(written.learners),
      prepareQuorum: written.prepare_quorum,
      acceptQuorum: written.accept_quorum,
      window: written.window,
      electionTimeoutMinMs,
      electionTimeoutMaxMs,
      heartbeatMs: written.heartbeat_ms ?? heartbeatMs,
      reads: written.reads,
      leaseMs: written.lease_ms,
      clockDriftPpm: written.clock_drift_ppm,
      snapshotThreshold: written.snapshot_threshold,
      trailingSlots: written.trailing_slots,
    }),
  ) as MultiPaxosOptions;
  // Frozen, so that copies of a state can share it.
  return Object.freeze(all);
}

function optionProblems(
  writtenOptions: Readonly<Record<string, unknown>>,
  count: number,
  beyondTolerance: boolean,
) {
  const written: Written = optionsSchema.parse(writtenOptions);
  const nodes = Array.from({ length: count }, (_, i) => nodeName(i));
  const roles = (['proposers', 'acceptors', 'learners'] as const).flatMap((option) => {
    const named = written[option] ?? [];
    const unknown = named.filter((name) => !nodes.includes(name));
    const twice = named.filter((name, i) => named.indexOf(name) < i);
    return [
      ...unknown.map((name) => ({ option, message: `there is no node ${name}` })),
      ...twice.map((name) => ({ option, message: `${name} is listed twice` })),
    ];
  });
  const acceptors = written.acceptors ?? nodes;
  const { learners, proposers = acceptors } = written;
  const nonLearners = learners === undefined ? [] : proposers.filter((n) => !learners.includes(n));
  return [
    ...roles,
    ...nonLearners.map((name) => ({
      option: 'learners',
      message: `${name} is a proposer, so it must also be a learner`,
    })),
    ...quorumProblems(written, acceptors.length, beyondTolerance),
  ];
}

function quorumsOf(written: Written, acceptors: number): { prepare: number; accept: number } {
  const majority = (acceptors >> 1) + 1;
  const { prepare_quorum: prepare = majority, accept_quorum: accept = majority } = written;
  return { prepare, accept };
}

/** Flexible Paxos: every phase 1 quorum must overlap with every phase 2 quorum. */
function quorumProblems(written: Written, acceptors: number, beyondTolerance: boolean) {
  const { prepare, accept } = quorumsOf(written, acceptors);
  const tooMany = (['prepare_quorum', 'accept_quorum'] as const)
    .filter((option) => (written[option] ?? 0) > acceptors)
    .map((option) => ({
      option,
      message: `expected at most ${acceptors}, the number of acceptors, found ${written[option]}`,
    }));
  if (tooMany.length > 0 || prepare + accept > acceptors || beyondTolerance) return tooMany;
  const option = written.accept_quorum === undefined ? 'prepare_quorum' : 'accept_quorum';
  const message =
    `quorums of ${prepare} (prepare) and ${accept} (accept) of ${acceptors} acceptors may not ` +
    `overlap: their sum must be at least ${acceptors + 1}; to test this on purpose, set ` +
    'beyond_tolerance: true';
  return [{ option, message }];
}

/** The requests that the mutants need, plus additions and removals if some nodes are idle. */
function searchRequests(
  writtenOptions: Readonly<Record<string, unknown>>,
  nodes: readonly string[],
  mutants: readonly string[],
): readonly ScriptCommand[] {
  const wanted = multiPaxosMutants.filter(({ id }) => mutants.includes(id));
  const asked = wanted.flatMap(({ requests = [] }) => requests);
  const { acceptors }: Written = optionsSchema.parse(writtenOptions);
  if (acceptors === undefined) return asked;
  const type = 'change-membership';
  const waiting = nodes.filter((node) => !acceptors.includes(node));
  return [
    ...asked,
    ...acceptors.map((node) => ({ type, remove: node })),
    ...waiting.map((node) => ({ type, add: node })),
  ];
}

function defined(fields: { readonly [name: string]: unknown }): object {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
