/** A module that replaces rules of a built-in protocol runs them, also those of its client. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import * as broadcast from '../../protocols/broadcast/api.ts';
import { broadcastMutants } from '../../protocols/broadcast/mutants.ts';
import * as chain from '../../protocols/chain-replication/api.ts';
import { chainMutants } from '../../protocols/chain-replication/mutants.ts';
import * as conflicts from '../../protocols/conflict-resolution/api.ts';
import { conflictMutants } from '../../protocols/conflict-resolution/mutants.ts';
import * as cut from '../../protocols/consistent-cut/api.ts';
import { cutMutants } from '../../protocols/consistent-cut/mutants.ts';
import * as paxos from '../../protocols/multi-paxos/api.ts';
import { multiPaxosMutants } from '../../protocols/multi-paxos/mutants/index.ts';
import * as overload from '../../protocols/overload/api.ts';
import { overloadMutants } from '../../protocols/overload/mutants.ts';
import * as ranges from '../../protocols/partitioning/ranges/api.ts';
import { rangeMutants } from '../../protocols/partitioning/ranges/mutants.ts';
import * as ring from '../../protocols/partitioning/ring-store/api.ts';
import { ringMutants } from '../../protocols/partitioning/ring-store/mutants.ts';
import * as pbft from '../../protocols/pbft/api.ts';
import { pbftMutants } from '../../protocols/pbft/mutants/index.ts';
import * as register from '../../protocols/quorum-register/api.ts';
import { registerMutants } from '../../protocols/quorum-register/mutants.ts';
import * as raft from '../../protocols/raft/api.ts';
import { raftMutants } from '../../protocols/raft/mutants/index.ts';
import * as replication from '../../protocols/replication/api.ts';
import { replicationMutants } from '../../protocols/replication/mutants.ts';
import * as commit from '../../protocols/transactions/commit/api.ts';
import { commitMutants } from '../../protocols/transactions/commit/mutants.ts';
import * as percolator from '../../protocols/transactions/percolator/api.ts';
import { percolatorMutants } from '../../protocols/transactions/percolator/mutants.ts';
import * as overRaft from '../../protocols/transactions/replicated/api.ts';
import { replicatedMutants } from '../../protocols/transactions/replicated/mutants.ts';
import * as saga from '../../protocols/transactions/saga/api.ts';
import { sagaMutants } from '../../protocols/transactions/saga/mutants.ts';
import * as generals from '../../protocols/two-generals/api.ts';
import { generalsMutants } from '../../protocols/two-generals/mutants.ts';
import * as ids from '../../protocols/unique-ids/api.ts';
import { idMutants } from '../../protocols/unique-ids/mutants.ts';
import type { AnyProtocol, ClientProtocol, Mutant } from '../../sim/engine/index.ts';
import { catalogue as builtIns } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { prepare, type ProtocolEntry, type ScenarioInput } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { slow } from '../helpers/slow.ts';

const SEED = '1';

type Ruled = Mutant & { readonly rules?: object };

interface Exported {
  readonly name: string;
  readonly mutants: readonly Ruled[];
  /** The protocol as a module builds it. */
  readonly withRules: (rules?: object) => object;
}

function exported<Rules>(
  name: string,
  build: (rules: Rules) => object,
  { paperRules }: { readonly paperRules: NoInfer<Rules> },
  all: readonly Ruled[],
): Exported {
  const withRules = (rules?: object): object => build({ ...paperRules, ...rules });
  return { name, mutants: all.filter(replacesOnlyRules), withRules };
}

/** Others also wrap handlers, or bring a client or a list of durable fields. */
function replacesOnlyRules(mutant: Ruled): boolean {
  const hasCode = Object.values(mutant).some((field) => typeof field === 'function');
  const hasRules = Object.keys(mutant.rules ?? {}).length > 0;
  return hasRules && !hasCode && !('client' in mutant) && !('durable' in mutant);
}

const protocols: readonly Exported[] = [
  exported('broadcast', broadcast.broadcast, broadcast, broadcastMutants),
  exported('chain-replication', chain.chainReplication, chain, chainMutants),
  exported('conflict-resolution', conflicts.conflictResolution, conflicts, conflictMutants),
  exported('consistent-cut', cut.consistentCut, cut, cutMutants),
  exported('multi-paxos', paxos.multiPaxos, paxos, multiPaxosMutants),
  exported('overload', overload.overload, overload, overloadMutants),
  exported('pbft', pbft.pbft, pbft, pbftMutants),
  exported('quorum-register', register.quorumRegister, register, registerMutants),
  exported('raft', raft.raft, raft, raftMutants),
  exported('replication', replication.replication, replication, replicationMutants),
  exported('range-partitioning', ranges.rangePartitioning, ranges, rangeMutants),
  exported('consistent-hashing', ring.consistentHashing, ring, ringMutants),
  exported('two-phase-commit', commit.twoPhaseCommit, commit, commitMutants),
  exported('percolator', percolator.percolator, percolator, percolatorMutants),
  exported('commit-over-raft', overRaft.commitOverRaft, overRaft, replicatedMutants),
  exported('saga', saga.saga, saga, sagaMutants),
  exported('two-generals', generals.twoGenerals, generals, generalsMutants),
  exported('unique-ids', ids.uniqueIds, ids, idMutants),
];

/** One short run with clients that time out: in a module, by the mutant's name, and without it. */
function runsOf({ name, withRules }: Exported, { id, rules, minNodes }: Ruled) {
  const { mutants = [], operations = 'register' } = builtIns.protocols.get(name) ?? {};
  const { sets = {} } = mutants.find((one) => one.id === id) ?? {};
  const written: ScenarioInput = {
    protocol: './changed.ts',
    options: sets,
    cluster_config: { nodes: name === 'two-generals' ? 2 : Math.max(3, minNodes) },
    workload: { clients: 2, operations },
    retry: { attempt_timeout_ms: 100 },
    faults: [{ at: '300ms', crash: 'n1', for: '300ms' }],
    duration: '800ms',
    max_events: 300,
  };
  const { scenario, catalogue } = subject(written, { protocol: withRules(rules) });
  // The key `mutants` would also change the checks and the options.
  const hashWith = (name: string, bugs: string[]): string => {
    const entry = catalogue.protocols.get(name) as ProtocolEntry;
    const protocols = new Map([[name, { ...entry, create: () => entry.create(bugs) }]]);
    const options = { seed: SEED, catalogue: { ...catalogue, protocols } };
    return runScenario(prepare({ ...scenario, protocol: name }, options)).hash;
  };
  return {
    inModule: () => hashWith(written.protocol, []),
    byName: () => hashWith(name, [id]),
    right: () => hashWith(name, []),
  };
}

test('the list has every protocol that exports its rules', () => {
  const files = readdirSync(new URL('../../protocols', import.meta.url), { recursive: true });
  expect(files.filter((file) => basename(String(file)) === 'api.ts')).toHaveLength(
    protocols.length,
  );
});

describe.each(protocols)('$name (seed 1)', (protocol) => {
  test('a name that is no rule is recorded, and no rule of a mutant is', () => {
    const facts = (rules?: object) => (protocol.withRules(rules) as AnyProtocol).tallied?.() ?? [];
    expect(facts({ isMisspelt: () => true })).toEqual(['rule-ignored isMisspelt']);
    expect(protocol.mutants.flatMap(({ rules }) => facts(rules))).toEqual([]);
  });

  slow("a mutant's rules give the same run in a module as by its name", () => {
    const differing = protocol.mutants.filter((mutant) => {
      const { inModule, byName } = runsOf(protocol, mutant);
      return inModule() !== byName();
    });
    expect(protocol.mutants).not.toEqual([]);
    expect(differing.map(({ id }) => id)).toEqual([]);
  });
});

test.each([
  'pbft-readonly-f1',
  'pbft-readonly-write-f1',
  'pbft-mac-split',
  'network-error-as-success',
])('the rule of a client in %s changes the run of a module (seed 1)', (id) => {
  const runs = protocols.flatMap((protocol) =>
    protocol.mutants.filter((one) => one.id === id).map((mutant) => runsOf(protocol, mutant)),
  );
  expect(runs.map(({ inModule, right }) => inModule() === right())).toEqual([false]);
});

test.each([
  ['pbft', { read_only: true }],
  ['replication', { reads: 'replica' }],
  ['conflict-resolution', { sessions: 'causal' }],
])('a module of %s with %j keeps a client that it has wrapped (seed 1)', (name, options) => {
  const right = protocols.find((one) => one.name === name)?.withRules() as {
    readonly client: ClientProtocol;
  };
  let operations = 0;
  const client: ClientProtocol = {
    ...right.client,
    onOperation(state, request, effects) {
      operations++;
      right.client.onOperation(state, request, effects);
    },
  };
  const keys = {
    options,
    cluster_config: { nodes: 4 },
    workload: { clients: 1 },
    duration: '200ms',
  };
  const module = subject({ ...keys, protocol: './wrapped.ts' }, { protocol: { ...right, client } });
  const builtIn = subject({ ...keys, protocol: name });
  expect(runScenario(module.prepare(SEED)).hash).toBe(runScenario(builtIn.prepare(SEED)).hash);
  expect(operations).toBeGreaterThan(0);
});
