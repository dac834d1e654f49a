/** A test says what it lacks for its mutants and options, and the printed keys are enough. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { unmetNeeds, type Tally } from '../../sim/evidence/index.ts';
import { catalogue, mutants, mutantScenario } from '../../sim/load/registry/index.ts';
import { subjectOf } from '../../sim/load/run/index.ts';
import { factsOf, type ProtocolEntry, type Scenario } from '../../sim/scenario/index.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { RAFT } from './example.ts';

const SEARCHED: Tally = { runs: 1, searched: 1, 'fault crash': 1 };

const opened = (input: object): Scenario =>
  subjectOf(JSON.stringify(input), 'a.yaml', catalogue).scenario;

/** The keys of the warnings, as a user would paste them. */
function printedKeys(input: object, tally = SEARCHED): object {
  const lines = unmetNeeds(opened(input), tally).flatMap(({ data }) => data['keys']);
  return (parse(lines.join('\n').replaceAll('`', '')) as object | null) ?? {};
}

slow('the row of each mutant decides what a plain search lacks', () => {
  for (const mutant of mutants().filter(({ control }) => !control)) {
    const { id, protocol, needs, violates, sets = {} } = mutant;
    const entry = catalogue.protocols.get(protocol) as ProtocolEntry;
    const full = mutantScenario(mutant, entry);
    expect(printedKeys(full), id).toEqual({});
    const plain = { protocol, cluster_config: full.cluster_config, mutants: [id] };
    const keys = printedKeys(plain);
    const needsClients = needs.includes('clients') || violates.join().includes('history/');
    expect('workload' in keys, id).toBe(needsClients);
    expect(JSON.stringify(keys).includes('byzantine'), id).toBe(needs.includes('liar'));
    expect(printedKeys({ ...plain, ...keys }), id).toEqual({});

    const facts = { ...factsOf(opened(plain)), deduplicate: false };
    expect(entry.options(sets, facts, []), id).toEqual(entry.options({}, facts, [id]));
  }
});

const workload = { clients: 3 };

test.each([
  [{ options: { reads: 'local' } }, { workload }],
  [
    { options: { reads: 'local' }, workload, default_clients: true },
    { consistency_requirement: 'linearizable' },
  ],
  [{ options: { reads: 'local' }, workload }, {}],
  [{ options: { reads: 'log' } }, {}],
  [{ mutants: ['vote-not-persisted'] }, {}],
  [{ mutants: ['vote-term-torn-write'], disk: { sync_ms: 0 } }, {}],
  [{ mutants: ['ack-before-fsync'], disk: { sync_ms: 0 } }, { disk: { sync_ms: 0.5 } }],
  [{ mutants: ['retry-no-dedup'], workload }, { workload: { clients: 2, operations: 'append' } }],
  [
    { mutants: ['prevote-clears-vote'], options: { pre_vote: false } },
    { options: { pre_vote: true } },
  ],
  [{ mutants: ['vote-skip-log-check'], invariants: ['raft/state-machine-safety'] }, {}],
  [{ mutants: ['last-term-lost'] }, {}],
  [
    { mutants: ['last-term-lost'], options: { snapshot_threshold: 0 } },
    { options: { snapshot_threshold: 1 } },
  ],
  [
    {
      mutants: ['read-local-leader'],
      workload,
      invariants: ['raft/log-matching'],
      expect: 'violates',
    },
    { invariants: ['history/linearizable'] },
  ],
])('a search of %j lacks %j', (stated, lacking) => {
  expect(printedKeys({ ...RAFT, ...stated })).toEqual(lacking);
});

test('a single run gets neither early snapshots nor crashes by itself', () => {
  const keys = printedKeys({ ...RAFT, mutants: ['hardstate-lost-on-log-rewrite'] }, { runs: 1 });
  expect(keys).toEqual({ options: { snapshot_threshold: 1 }, faults: ['crash'] });
});

slow('a search without the clients that its mutant needs is inconclusive', async () => {
  const input = JSON.stringify({ ...RAFT, mutants: ['read-local-leader'] });
  const { code, out } = await cli(['search', '-', '--seed', '1', '--runs', '20', '-j1'], { input });
  const text = out.replaceAll(/\s+/g, ' ');
  expect(text).toContain('with read-local-leader (sets reads: read-index)');
  expect(text).toContain('set `workload: { clients: 2, operations: register }`');
  expect(text).toContain('no workload.clients, so no reply was checked');
  expect(code).toBe(3);
});

slow('the list of mutants names their options, and says which are deep', async () => {
  const { out } = await cli(['list', 'mutants']);
  expect(out).toMatch(/^prevote-clears-vote .* Sets pre_vote: true\.$/m);
  expect(out).toMatch(/^3pc-peer-forgotten .* Deep: a search often misses it\.$/m);
});
