/** Registers Raft for scenarios: its options, invariants and mutants. */
import { promotesLearner, snapshotSuffices } from './invariants/catching-up.ts';
import { countingWarnings } from './invariants/counting.ts';
import { followersCatchUp } from './invariants/followers-catch-up.ts';
import { internal, raftInvariants } from './invariants/index.ts';
import { boundedProbes } from './invariants/probes.ts';
import { redirectExpires } from './invariants/redirect.ts';
import { administrationProblem } from './membership/administration.ts';
import { Log } from '../common/index.ts';
import { mutantEntry } from '../common/entry.ts';
import type { Entry } from './messages.ts';
import { mutatedRaft, raftMutants } from './mutants/index.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { InitialNode, ProtocolEntry, ScriptCommand } from '../../sim/scenario/index.ts';
import { optionProblems, optionWarnings, timeouts } from './entry-option-checks.ts';
import { optionsSchema, resolvedOptions, type Written } from './entry-options.ts';
import { raftPromises } from './entry-promises.ts';
import { raftModelChecking } from './entry-exhaustive-search.ts';

export const raftEntry: ProtocolEntry = {
  name: 'raft',
  description: 'A replicated log with a strong leader that tolerates crashes (Ongaro, Ousterhout).',
  create: (mutants) => ({ ...erase(mutatedRaft(mutants)), isBuiltIn: true }),
  tolerates: TOLERANCES,
  optionsSchema,
  options: resolvedOptions,
  // One entry per message and early snapshots expose bugs in fewer events. Snapshots are chunked
  // only for mutants that need it, because each chunk costs a round trip.
  searchOptions: (needs) => ({
    max_entries: 1,
    snapshot_threshold: needs.includes('snapshot') ? 1 : 0,
    ...(needs.includes('pieces') ? { snapshot_chunk: 60 } : {}),
    ...(needs.includes('long-timeouts') ? { election_timeout_ms: [3000, 3100] } : {}),
  }),
  consistency: 'linearizable',
  weakenedBy: ['reads'],
  promises: raftPromises,
  invariants: [...raftInvariants, ...countingWarnings, promotesLearner, snapshotSuffices],
  unpromised: [redirectExpires, boundedProbes, followersCatchUp],
  promisesProgress: true,
  internal: internal.map(({ id }) => id),
  mutants: raftMutants.map((mutant) => mutantEntry('raft', mutant, mutant.options)),
  initialDurable,
  optionProblems,
  optionWarnings,
  timeouts,
  searchRequests,
  exhaustion: raftModelChecking,
  requestProblem: administrationProblem,
};

/** The requests that the mutants need, plus all kinds of membership change if nodes are idle. */
function searchRequests(
  writtenOptions: Readonly<Record<string, unknown>>,
  nodes: readonly string[],
  mutants: readonly string[],
): readonly ScriptCommand[] {
  const wanted = raftMutants.filter(({ id }) => mutants.includes(id));
  const asked = wanted.flatMap(({ requests = [] }) => requests);
  const { members }: Written = optionsSchema.parse(writtenOptions);
  if (members === undefined) return asked;
  const type = 'change-membership';
  const waiting = nodes.filter((node) => !members.includes(node));
  const [first = ''] = members;
  return [
    ...asked,
    ...members.map((node) => ({ type, remove: node })),
    ...waiting.map((node) => ({ type, add: node })),
    ...waiting.map((node) => ({ type, learn: node })),
    { type, add: [first, ...waiting].join(','), remove: members.slice(1).join(',') },
    { type: 'transfer-leadership', to: first },
  ];
}

function initialDurable({ term, votedFor, log }: InitialNode): object {
  const entries = log.map(({ term: entryTerm, command }, i): Entry => {
    if (command === null) return { term: entryTerm, request: null };
    // No client sent this entry. Index and term give it an id that is the same on every server.
    return {
      term: entryTerm,
      request: { client: `initial-${entryTerm}`, sequence: i + 1, command, stamp: 0 },
    };
  });
  return { currentTerm: term, votedFor, log: new Log(entries), snapshot: null };
}
