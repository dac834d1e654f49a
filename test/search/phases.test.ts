/** `phases` finds bugs that are many rounds deep, and its runs can be replayed. */
import { expect, test } from 'vitest';
import { EventKind, type Observer, type Request, type World } from '../../sim/engine/index.ts';
import { searchedSubject } from '../../sim/cli/mutants/search.ts';
import { historyOf } from '../../sim/history/index.ts';
import { searchFor, searchOf } from '../../sim/pipeline/index.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { faultless, only, SearchContext, StepNotes } from '../../sim/search/index.ts';
import { demandProgress } from '../progress/demand.ts';
import { worldOf } from '../../sim/search/index.ts';
import { phases, phasesRunner } from '../../sim/search/phases/index.ts';
import { stalls } from '../../sim/search/strategies/stalls.ts';
import { followSteps, type Step } from '../../sim/trace/index.ts';
import { amount } from '../helpers/amount.ts';
import { cleanProtocol } from '../helpers/clean-protocols.ts';
import { finds } from '../helpers/finds.ts';
import { errors, subjectWith } from '../helpers/mutant-trial.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const mutantNamed = (id: string) => errors.find((one) => one.id === id) as MutantEntry;

function phasesOf(id: string) {
  return searchOf(subjectWith(mutantNamed(id)), { seed: '1', portfolio: only(phases) });
}

const deep = [
  ['pbft-nv-before-state-transfer', 'pbft/checkpoint-agreement'],
  ['pbft-signer-vs-relay', 'pbft/committed-is-prepared'],
] as const;

slow.each(deep.slice(0, amount(1, 2)))(
  'phases find %s, in steps that violate %s again',
  (id, invariant) => {
    const search = phasesOf(id);
    const found = finds(search, { meanRuns: 100, violating: [invariant] });
    const world = worldOf(search, found);
    followSteps(world, found.steps);
    expect(world.violation?.invariant).toBe(invariant);
  },
);

const faultsIn = (steps: readonly Step[], kind: string) =>
  steps.filter(({ fault }) => fault?.kind === kind).length;

const timesOutAtOnce = (steps: readonly Step[]) =>
  steps.some(({ identity }, i) => {
    const [client, event] = identity.split(' ');
    return event === 'invoke' && steps[i + 1]?.identity.startsWith(`${client} timeout`);
  });

slow.each<[string, string, (steps: readonly Step[]) => boolean]>([
  ['have many duplicates', '2pc-votes-for-lost-work', (steps) => faultsIn(steps, 'repeat') > 3],
  ['have no administrative command', 'ring-first-answer', (steps) => !faultsIn(steps, 'request')],
  ['make a client leave its node', 'proxy-crosswire', timesOutAtOnce],
])('a fair share of the runs of phases %s (seed 1)', (_, id, isMeant) => {
  const { makeWorld, scope, seed } = phasesOf(id);
  const play = phasesRunner(new SearchContext(makeWorld, scope, seed));
  let meant = 0;
  for (let number = 0; number < 100; number++) {
    const notes = new StepNotes();
    play(number, scope.horizon, (world) => notes.watch(world));
    if (isMeant(notes.steps)) meant++;
  }
  expect(meant).toBeGreaterThan(25);
  expect(meant).toBeLessThan(75);
});

test.each([
  ['paxos-nack-missing', 'multi-paxos/liveness'],
  ['pbft-backup-timer-not-started', 'pbft/liveness'],
])('the check of `stalls` finds that %s violates %s', (id, invariant) => {
  const target = { subject: searchedSubject(mutantNamed(id)), seed: '1', strategy: stalls.name };
  expect(finds(searchFor(target), { meanRuns: 200 }).violation.invariant).toBe(invariant);
});

slow('phases inject no fault that the scope forbids', () => {
  const { makeWorld, seed } = searchOf(cleanProtocol('raft'), { seed: '1' });
  const runs = phases.begin(new SearchContext(makeWorld, faultless, seed));
  const notes = new StepNotes();
  for (let number = 0; number < 20; number++) runs.run(number, (world) => notes.watch(world));
  expect(notes.steps.length).toBeGreaterThan(1000);
  expect(notes.steps.filter(({ fault }) => fault !== undefined)).toEqual([]);
});

slow.each(['raft', 'pbft', 'percolator', 'quorum-register'])(
  "in %s, phases let a client's next operation overtake one whose end is open (seed 1)",
  (protocol) => {
    const { makeWorld, scope, seed } = searchOf(cleanProtocol(protocol), { seed: '1' });
    const runs = phases.begin(new SearchContext(makeWorld, scope, seed));
    let overtaken = 0;
    const watch = (world: World) => {
      const latest = new Map<string, number>();
      const afterEvent: Observer['afterEvent'] = (_, { event: { kind, payload } }) => {
        if (kind !== EventKind.request) return;
        const { client, sequence } = payload as Request;
        if (sequence >= (latest.get(client) ?? 0)) latest.set(client, sequence);
        else {
          const own = historyOf(world).filter((operation) => operation.client === client);
          if (own[sequence - 1]?.outcome === 'info') overtaken++;
        }
      };
      world.observer = { afterEvent };
    };
    for (let number = 0; number < 100; number++) runs.run(number, watch);
    expect(overtaken).toBeGreaterThan(0);
  },
);

test('a core need not progress if a membership change has left it without a quorum', () => {
  const text = `
name: the leader removes itself
protocol: raft
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
schedule:
  - fire n1 election
  - run 100ms
  - request n1 change-membership remove=n1
after_schedule: stop
`;
  expect(demandProgress(runText(text, '1'), [0, 2])).toBeNull();
});

test('a liveness check sets no clock back under a lease, which would block voting', () => {
  const text = `
name: all clocks are ahead
protocol: raft
options: { reads: lease }
cluster_config: { nodes: 3 }
disk: { sync_ms: 0 }
schedule:
  - clock-step: { nodes: [n1, n2, n3], by: 60s }
  - run until leader elected
  - run 200ms
after_schedule: stop
`;
  const world = runText(text, '1');
  expect(demandProgress(world, [0, 1, 2])).toBeNull();
  const aheadUs = world.nodes.map(({ clock }) => clock.read(world.now) - world.now);
  expect(aheadUs).toEqual([60e6, 60e6, 60e6]);
});
