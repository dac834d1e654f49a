/** The scenario in which a mutant is searched supplies what the mutant needs. */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { nodeName } from '../../sim/engine/index.ts';
import { catalogue, mutants, mutantScenario } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { chosenIds, type MutantEntry, type ProtocolEntry } from '../../sim/scenario/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { amount } from '../helpers/amount.ts';
import { runsToFind } from '../helpers/finds.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

/** Every search has these faults. */
const FAULTS = 'crash partition loss duplicate reorder delay pause clock'.split(' ');

/** A search meets each of these needs if it sends a request of this type. */
const REQUESTS: Readonly<Record<string, RegExp>> = {
  membership: /change-membership|reconfigure/,
  transfer: /transfer-leadership/,
  move: /move-range/,
  join: /join-ring/,
  requests: /./,
  writes: /w:x:1/,
  clears: /w:x,/,
};

const entryOf = ({ protocol }: MutantEntry) => catalogue.protocols.get(protocol) as ProtocolEntry;

function isSupplied(need: string, mutant: MutantEntry): boolean {
  const entry = entryOf(mutant);
  const scenario = mutantScenario(mutant, entry);
  const without = { ...mutant, needs: mutant.needs.filter((one) => one !== need) };
  if (!isDeepStrictEqual(mutantScenario(without, entry), scenario)) return true;
  if (FAULTS.includes(need) || mutant.sets?.[need] === true) return true;
  if (need === 'clients') return scenario.workload !== undefined;
  const nodes = Array.from({ length: scenario.cluster_config?.nodes ?? 0 }, (_, i) => nodeName(i));
  const options = { ...mutant.sets, ...scenario.options };
  const requests = entry.searchRequests?.(options, nodes, [mutant.id]) ?? [];
  return requests.some((one) => REQUESTS[need]?.test(JSON.stringify(one)));
}

function unsupplied(mutant: MutantEntry): string[] {
  return mutant.needs.filter((one) => !isSupplied(one, mutant)).map((one) => `${mutant.id} ${one}`);
}

test('every need of a mutant changes its scenario, or is a step of its search', () => {
  expect(mutants().flatMap(unsupplied)).toEqual([]);
});

test('a need that only another protocol reads is not supplied', () => {
  const mutant = mutants().find(({ id }) => id === 'vote-not-persisted') as MutantEntry;
  const needs = ['crash', 'disk', 'spare', 'move'];
  expect(unsupplied({ ...mutant, needs })).toEqual([`${mutant.id} spare`, `${mutant.id} move`]);
});

slow('the scenario of a deep mutant checks the invariant that its script violates', () => {
  const unchecked = mutants().filter((mutant) => {
    const [first = ''] = mutant.violates;
    if (!mutant.deep || !mutant.script || first.startsWith('protocol/')) return false;
    const { scenario } = subject(mutantScenario(mutant, entryOf(mutant)));
    return !chosenIds(scenario, entryOf(mutant), catalogue).includes(first);
  });
  expect(unchecked.map(({ id }) => id)).toEqual([]);
});

/** A bug, and the runs for one find. test/partitioning/dead-owner.test.ts scripts the rare one. */
const searched: [string, number][] = [
  ['directory-leader-skipped', 15],
  ['txn-reads-take-no-locks', 15],
  ...amount<[string, number][]>([], [['ring-gossips-to-dead-owner', 1000]]),
];

slow.each(searched)('a search finds %s in its scenario (seed 1)', async (id, meanRuns) => {
  const mutant = mutants().find((one) => one.id === id) as MutantEntry;
  const input = JSON.stringify(mutantScenario(mutant, entryOf(mutant)));

  const flags = ['--seed', '1', '--runs', `${runsToFind(meanRuns)}`, '-j1', '--out', `${folder}/`];
  const { code, out, err } = await cli(['search', '-', ...flags], { input });
  expect(code, out + err).toBe(0);
});
