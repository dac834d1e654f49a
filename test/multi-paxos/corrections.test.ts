/** Each corrected bug shows in its mutant's script, and only with that mutant. */
import { describe, expect, test } from 'vitest';
import { multiPaxosEntry as entry } from '../../protocols/multi-paxos/entry.ts';
import { runPrefix, timed, World } from '../../sim/engine/index.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { scriptScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { violated } from './scripts.ts';

const ids = entry.mutants
  .filter(({ sources }) => sources.some((source) => source.includes('Schism')))
  .map(({ id }) => id);

/** A bug that is part of a wider one, which fails its script too. */
const includedIn: Readonly<Record<string, string>> = {
  'paxos-stale-rivals-not-told': 'paxos-change-not-announced',
};

/** The script ends early at a step that only the bug makes possible. */
function played(mutant: MutantEntry, mutants: readonly string[]): World {
  const scenario = scriptScenario(mutant);
  const subject = subjectOf(JSON.stringify(scenario), 'script.yaml', catalogue);
  const prepared = subject.prepare(String(scenario?.seed));
  const world = new World({ ...prepared.world, protocol: entry.create(mutants) }, timed);
  runPrefix(world, prepared.prefix);
  return world;
}

describe.each(ids)('the script of %s', (id) => {
  const mutant = entry.mutants.find((one) => one.id === id) as MutantEntry;

  test('fails with this mutant alone, and with all of them', () => {
    expect(violated(played(mutant, [id]))).toBe(mutant.violates[0]);
    expect(violated(played(mutant, ids))).toBe(mutant.violates[0]);
  });

  test('passes with the correct protocol, and with all other mutants', () => {
    const others = ids.filter((other) => other !== id && other !== includedIn[id]);
    expect(violated(played(mutant, []))).toBeNull();
    expect(violated(played(mutant, others))).toBeNull();
  });
});
