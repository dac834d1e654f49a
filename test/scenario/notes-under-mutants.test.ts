/** The notes of the protocols outside consensus agree with the node's state, under every mutant. */
import { sum, type Vector } from '../../protocols/conflict-resolution/vectors.ts';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { BroadcastState } from '../../protocols/broadcast/state.ts';
import type { ChainState } from '../../protocols/chain-replication/state.ts';
import { storeClauses } from '../../protocols/common/index.ts';
import type { ConflictState } from '../../protocols/conflict-resolution/state.ts';
import type { CutState } from '../../protocols/consistent-cut/state.ts';
import type { OverloadState } from '../../protocols/overload/index.ts';
import type { RangeState } from '../../protocols/partitioning/ranges/state.ts';
import type { StoreState } from '../../protocols/partitioning/ring-store/state.ts';
import type { RegisterState } from '../../protocols/quorum-register/state.ts';
import type { ReplicationState } from '../../protocols/replication/state.ts';
import type { CommitState } from '../../protocols/transactions/commit/state.ts';
import type { PercolatorState } from '../../protocols/transactions/percolator/state.ts';
import type { ReplicatedState } from '../../protocols/transactions/replicated/state.ts';
import type { SagaState } from '../../protocols/transactions/saga/state.ts';
import type { GeneralsState } from '../../protocols/two-generals/index.ts';
import type { IdState } from '../../protocols/unique-ids/index.ts';
import { run, runPrefix, timed, World, type Note } from '../../sim/engine/index.ts';
import { catalogue, mutants } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import type { ScenarioInput } from '../../sim/scenario/index.ts';
import { selfContainedScenarios } from '../helpers/scenarios.ts';
import { slow } from '../helpers/slow.ts';

/** A sentence, and what it asserts of the state after the event. `words` are its groups. */
type Claim<State> = readonly [RegExp, (state: State, ...words: string[]) => boolean];

function claims<State>(ids: string[], ...all: Claim<State>[]): [string[], Claim<never>[]] {
  return [ids, all];
}

const holdsLock = ({ locks }: CommitState, id: string) =>
  locks.some(({ holders }) => holders.some(({ transaction }) => transaction === id));
const phaseAt = ({ held }: RangeState, start: string) =>
  held.find((one) => (one.start || '…') === start)?.phase;
const lwwValue = ({ items }: ConflictState, key: string) =>
  JSON.stringify((items.get(key)?.state as { value: unknown } | undefined)?.value);

const cases = [
  claims<CommitState>(
    ['transactions/two-phase-commit-recovers', 'transactions/heuristic-decision'],
    [/in doubt about (\S+), and keeps/, holdsLock],
    [/in doubt about (\S+):/, (state, id) => !holdsLock(state, id)],
    [
      /that (\S+) is aborted: it has no commit/,
      ({ decisions }, id) => decisions.every((one) => one.id !== id),
    ],
    [/^aborts (\S+) (?:and|without)/, ({ outcomes }, id) => outcomes.get(id) === 'aborted'],
    [/^commits (\S+) /, ({ outcomes }, id) => outcomes.get(id) === 'committed'],
  ),
  claims<PercolatorState>(
    ['transactions/percolator'],
    [
      /^refuses to lock (\w+) for transaction @(\d+)/,
      ({ rows }, key, start) => rows.get(key)?.lock?.start !== +start,
    ],
    [
      /^commits the lock of transaction @(\d+) on (\w+)/,
      ({ rows }, start, key) =>
        rows.get(key)?.versions.some((one) => one.start === +start) === true,
    ],
    [
      /^(?:rolls back|removes) .*@(\d+).* on (\w+)/,
      ({ rows }, start, key) => rows.get(key)?.rolledBack.includes(+start) === true,
    ],
  ),
  claims<SagaState>(
    ['transactions/saga'],
    [/compensat.* saga ([\w.]+)/, ({ log }, id) => log.get(id)?.phase === 'back'],
    [
      /^removes (\d+) from (\w+)/,
      ({ values }, value, key) => !(values.get(key) as number[]).includes(+value),
    ],
  ),
  claims<ReplicatedState>(
    ['transactions/commit-over-raft'],
    [
      /^abandons (\S+):/,
      ({ transactions }, id) => transactions.every((one) => one.id !== id || one.refused === -1),
    ],
    [
      /^asks to release .* on (\w+):/,
      ({ pending }, key) =>
        pending.some(({ command }) => command.type === 'cas' && command['key'] === key),
    ],
  ),
  claims<RangeState>(
    ['partitioning/rebalance-during-writes'],
    [/\[(\S+), .* still serves/, (state, start) => phaseAt(state, start) === 'serving'],
    [/\[(\S+), .* stops serving/, (state, start) => phaseAt(state, start) === 'changing'],
    [/\[(\S+), .* deletes its own/, (state, start) => phaseAt(state, start) === undefined],
  ),
  claims<RangeState>(
    ['partitioning/replicated-move'],
    [
      /(?:leader of the group|\(for) (\w+)/,
      ({ groups }, name) => (groups[name] as { role: string }).role === 'leader',
    ],
  ),
  claims<StoreState>(
    ['partitioning/ring-join'],
    [/^deletes (\w+)/, ({ items }, key) => items.get(key) === undefined],
    [/^takes over a copy of (\w+)/, ({ items }, key) => items.get(key) !== undefined],
  ),
  claims<RegisterState>(
    ['quorum-register/lost-update', 'quorum-register/lost-update-cured'],
    [/the timestamp (\d+):/, ({ lastCounter }, counter) => lastCounter === +counter],
    [
      /^keeps its version of (\w+): the write of (\d+)/,
      ({ registers }, key, value) => registers.get(key)?.value !== +value,
    ],
  ),
  claims<ReplicationState>(
    ['replication/semi-sync-degrades', 'replication/fencing-token-cured'],
    [
      /token, epoch (\d+): it is in epoch (\d+)/,
      ({ epoch }, token, own) => +token < epoch && +own === epoch,
    ],
    [
      /answer to entry (\d+): (\d+) of .* needs (\d+)/,
      ({ committed }, index, has, needs) => committed < +index && +has < +needs,
    ],
    [/^falls back/, ({ isAlone }) => isAlone],
  ),
  claims<ChainState>(
    ['chain-replication/head-crash'],
    [/^removes (\w+)/, ({ configuration }, node) => !configuration.chain.includes(node)],
    [/^becomes the head/, ({ configuration, self }) => configuration.chain[0] === self],
    [
      /that it is the tail|^becomes the tail/,
      ({ configuration, self }) => configuration.chain.at(-1) === self,
    ],
  ),
  claims<ConflictState>(
    ['conflict-resolution/data-divergence', 'conflict-resolution/lww-lost-update'],
    [
      /^(?:keeps \w+'s|writes) (\w+)=(\d+) over/,
      (state, key, value) => lwwValue(state, key) === value,
    ],
    [
      /^confirms (\w+)=\d+, but keeps \w+'s (\d+)/,
      (state, key, value) => lwwValue(state, key) === value,
    ],
  ),
  claims<ConflictState>(
    ['conflict-resolution/crdt-counter'],
    [
      /g-counter (\w+): .* becomes (\d+)$/,
      ({ items }, key, total) => sum(items.get(key)?.state as Vector) === +total,
    ],
  ),
  claims<BroadcastState>(
    ['broadcast/one-order', 'broadcast/answer-after-question'],
    [/^holds back "(.*)"/, ({ waiting }, text) => waiting.some((post) => post.text === text)],
    [
      /^gives "(.*)" the place (\d+)/,
      ({ delivered }, text, place) => delivered[+place - 1]?.text === text,
    ],
  ),
  claims<CutState>(
    ['consistent-cut/money-in-flight'],
    [/^counts (\d+)/, ({ recording }, coins) => recording?.inFlight === +coins],
  ),
  claims<OverloadState>(
    ['overload/retries-for-ever'],
    [
      /too late/,
      ({ waitedMs, options }) => waitedMs + (options.roundTripMs ?? 0) > options.patienceMs,
    ],
    [/^sheds/, ({ shed }) => shed > 0],
  ),
  claims<IdState>(
    ['unique-ids/clock-set-back'],
    [/^uses the time (\d+)/, ({ latest }, ms) => latest?.split('.')[0] === ms],
  ),
  claims<GeneralsState>(
    ['two-generals/never-certain'],
    [/^(attack|stay)s/, ({ decision }, verb) => decision === verb],
  ),
];

const EVENTS = 3000;
const files = selfContainedScenarios();

/** Runs a file without invariants, so that the mutant's run goes on, and shows each note. */
function listen(file: ScenarioInput, look: (note: Note, state: never) => void): void {
  const subject = subjectOf(stringify(file), 'test.yaml', catalogue);
  const { world: config, prefix, continues, limits } = subject.prepare(String(file.seed));
  const heard: [number, Note][] = [];
  const world: World = new World({ ...config, invariants: [], careful: false }, timed, {
    onNote: (node, note) => void heard.push([node, note]),
    afterEvent() {
      for (const [node, note] of heard.splice(0)) {
        if (!config.protocol.notes?.[note.kind]) throw new Error(`${note.kind} is not declared`);
        look(note, world.nodes[node]?.state as never);
      }
    },
  });
  if (runPrefix(world, prefix) === null && continues) run(world, { ...limits, maxEvents: EVENTS });
}

slow.each(cases)('the notes of %s are true under each mutant', (ids, all) => {
  const untrue: string[] = [];
  const unused = new Set(all.map(([sentence]) => sentence));
  for (const id of ids) {
    const file = parse(files.find((one) => one.id === id)?.text ?? '') as ScenarioInput;
    const own = mutants().filter(({ protocol }) => protocol === file.protocol);
    for (const mutant of [null, ...own]) {
      // It adds up the fields of a state, which makes sense only for a counter.
      if (mutant?.id === 'crdt-counter-retry' && !id.includes('counter')) continue;
      const nodes = Math.max(file.cluster_config?.nodes ?? 0, mutant?.minNodes ?? 0);
      const chosen = mutant === null ? [] : [mutant.id];
      listen({ ...file, mutants: chosen, cluster_config: { nodes } }, ({ text }, state) => {
        for (const [sentence, isTrue] of all) {
          const words = sentence.exec(text)?.slice(1);
          if (words === undefined) continue;
          unused.delete(sentence);
          if (!isTrue(state, ...words)) untrue.push(`${mutant?.id}: ${text}`);
        }
      });
    }
  }
  expect(untrue).toEqual([]);
  expect([...unused]).toEqual([]);
});

test('the summaries of two stores differ, also where they leave the difference out', () => {
  const rest = Array.from({ length: 40 }, (_, i) => [`k${i}`, i] as const);
  const [one, other] = [1, 2].map((value) => storeClauses([['a', value], ...rest]));
  expect(one).not.toContain('a=1');
  expect(one).not.toEqual(other);
  expect(
    storeClauses([
      ['k10', [1]],
      ['k9', 'a'],
    ]),
  ).toEqual(['k9="a"', 'k10=[1]']);
});
