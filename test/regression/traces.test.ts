/** Each regression trace still shows its bug, and shows none in the correct protocol. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { World, timed } from '../../sim/engine/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { prepare } from '../../sim/scenario/index.ts';
import { followSteps, stepOf } from '../../sim/trace/index.ts';
import { replayPrepared, runScenario } from '../../sim/trace/run-scenario.ts';
import { cli } from '../cli/harness.ts';
import { cases, folderOf, missing, safetyOf, withoutMutant } from './cases.ts';
import { allTraces, summaryOf } from './traces.ts';

const traces = allTraces();
const files = [...traces].flatMap(([protocol, own]) =>
  [...own].map(([id, trace]) => ({ protocol, id, trace })),
);

/** Mutants that only set an option. Removing the mutant must also remove the option. */
const options = ['retry-no-dedup'];

/** Each version of V8 describes invalid JSON in its own words. */
function withoutV8Wording(violation?: { readonly message: string } | null): object {
  return {
    ...violation,
    message: violation?.message.replace(/(?<= threw on \w+: ).*JSON.*/, 'JSON'),
  };
}

describe.each(files)('the trace of $protocol/$id', ({ protocol, id, trace }) => {
  const { scenario, seed } = trace.header;
  const violation = trace.footer?.violation;
  const subject = subjectOf(scenario.text, scenario.file, catalogue);
  const one = cases.find(({ mutant }) => mutant.id === id && mutant.protocol === protocol);

  test('violates its invariant at its last event, in a strict replay', () => {
    const report = replayPrepared(trace, subject.prepare(seed));
    expect(report.divergence).toBeNull();
    expect(withoutV8Wording(report.violation)).toEqual(withoutV8Wording(violation));
    expect(violation?.event).toBe(trace.events.length - 1);
    expect(one && safetyOf(one.mutant)).toContain(violation?.invariant);
  });

  test('matches a plain run of its scenario', () => {
    const run = runScenario(subject.prepare(seed));
    expect(run.script).toBeNull();
    expect(run.hash).toBe(trace.footer?.hash);
  });

  test('violates nothing, or cannot happen, without the mutant', () => {
    const { world: mutated } = subject.prepare(seed);
    const plain = { ...subject.scenario, mutants: [] };
    const config = options.includes(id)
      ? prepare(plain, { seed, catalogue }).world
      : withoutMutant(mutated, (one as (typeof cases)[number]).entry);
    const world = new World(config, timed);
    followSteps(world, trace.events.map(stepOf));
    if (world.violation === null) world.finish();
    expect(world.violation).toBeNull();
  });
});

test('in a protocol with traces every mutant has one, or a reason why it has none', () => {
  const without = cases.filter(
    ({ mutant }) => traces.get(mutant.protocol)?.has(mutant.id) === false,
  );
  const ids = without.map(({ mutant }) => mutant.id);
  expect(ids.toSorted()).toEqual(Object.keys(missing).toSorted());
});

test('no protocol has lost its folder of traces', () => {
  expect(traces.size).toBeGreaterThanOrEqual(17);
});

test('`list traces` agrees with every trace (else run test/regression/make.ts <id>)', async () => {
  const listed = JSON.parse((await cli(['list', 'traces', '--json'])).out) as { file: string }[];
  expect(listed).toHaveLength(files.length);
  for (const { protocol, id, trace } of files) {
    const file = resolve(folderOf(protocol), `${id}.msgpack`);
    expect(listed.find((one) => one.file === file)).toMatchObject({
      name: id,
      ...summaryOf(trace),
    });
  }
});

test('traces are small: half of them below 10 kB, none above 23; those of PBFT at most 51', () => {
  const sizeOf = ({ protocol, id }: (typeof files)[number]) =>
    readFileSync(`${folderOf(protocol)}/${id}.msgpack`).length;
  // Its view changes carry certificates: the messages of all replicas, with their signatures.
  const isLarge = ({ protocol }: (typeof files)[number]) => protocol === 'pbft';
  const sizes = files.filter((file) => !isLarge(file)).map(sizeOf);
  expect(sizes.filter((size) => size < 10_000).length).toBeGreaterThan(sizes.length / 2);
  expect(Math.max(...sizes)).toBeLessThan(23_000);
  expect(Math.max(...files.filter(isLarge).map(sizeOf))).toBeLessThan(51_000);
});
