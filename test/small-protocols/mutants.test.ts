/** The default search catches each mutant, and passes the right protocol in the same world. */
import { expect } from 'vitest';
import { catalogue, mutantScenario } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import type { ProtocolEntry, ScenarioInput } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

const entries = [
  'broadcast',
  'conflict-resolution',
  'consistent-cut',
  'overload',
  'two-generals',
  'unique-ids',
].map((name) => catalogue.protocols.get(name) as ProtocolEntry);

const cases = entries.flatMap((entry) => entry.mutants.map((mutant) => ({ entry, mutant })));

function violated(scenario: ScenarioInput, runs: number): string | undefined {
  return explore(searchOf(subject(scenario), { seed: '1' }), { runs }).found?.violation.invariant;
}

slow.each(cases)('the search finds $mutant.id', ({ entry, mutant }) => {
  const scenario = mutantScenario(mutant, entry);
  expect(mutant.violates).toContain(violated(scenario, 10_000));
  const options = { ...mutant.sets, ...scenario.options };
  const right = { ...scenario, options, mutants: [], expect: 'holds' as const };
  expect(violated(right, amount(20, 2000))).toBeUndefined();
});

/** The right protocols violate these too, as their scenarios show. */
const NEVER_PROMISED = ['broadcast/reaches-all', 'two-generals/attack'];

slow.each(entries)('each invariant of $name has a mutant', (entry) => {
  const caught = [...entry.mutants.flatMap(({ violates }) => violates), ...NEVER_PROMISED];
  const ids = [...entry.invariants, ...(entry.unpromised ?? [])].map(({ id }) => id);
  expect(ids.filter((id) => !caught.includes(id))).toEqual([]);
});
