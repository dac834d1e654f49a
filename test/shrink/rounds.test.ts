/** Failures of Multi-Paxos and PBFT: whole slots go, and the story has the step of the bug. */
import { assert, expect } from 'vitest';
import type { PbftState } from '../../protocols/pbft/state.ts';
import { run, timed, World, type Invariant, type Monitor } from '../../sim/engine/index.ts';
import { mutants, scriptScenario } from '../../sim/load/registry/index.ts';
import { subject, type SubjectInput } from '../../sim/load/run/index.ts';
import { Story } from '../../sim/report/story/index.ts';
import { StepNotes } from '../../sim/search/index.ts';
import { shrink } from '../../sim/shrink/steps/index.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { requestFor } from './runs.ts';

slow('a run loses whole intervals between checkpoints', () => {
  const monitor: Monitor = {
    afterEvent({ nodes }, node) {
      const { checkpoints } = (nodes[node] as World['nodes'][number]).state as PbftState;
      const hasLast = checkpoints.some(({ snapshot }) => JSON.stringify(snapshot).includes('k12'));
      return hasLast ? { message: 'a checkpoint has the last key', facts: [] } : null;
    },
    fork: () => monitor,
  };
  const invariant: Invariant = { id: 'test/last', title: '', source: '', create: () => monitor };
  const options = { checkpoint_interval: 3, max_batch: 1 };
  const prepared = subject({ protocol: 'pbft', cluster_config: { nodes: 4 }, options }).prepare(
    '1',
  );
  const config = { ...prepared.world, invariants: [invariant] };
  const [world, notes] = [new World(config, timed), new StepNotes()];
  notes.watch(world);
  for (let i = 1; i <= 12; i++) {
    const command = { type: 'put', key: `k${i}`, value: 1 };
    world.scheduleFault(60_000 * i, { kind: 'request', node: 'n1', command });
  }
  const { violation } = run(world, { untilUs: 2_000_000, maxEvents: 2000 });
  assert(violation);
  const request = requestFor(config, { steps: notes.steps, violation });
  const makeWorld: typeof request.makeWorld = (variant, observer) =>
    variant.nodes === 4 ? request.makeWorld(variant, observer) : null;
  const shrunk = shrink({ ...request, makeWorld, budget: 100_000 });
  expect(shrunk?.steps.filter(({ fault }) => fault)).toHaveLength(3);
});

function storyOf(scenario: SubjectInput): string[] {
  const [opened, story] = [subject(scenario), new Story()];
  runScenario(opened.prepare(String(opened.scenario.seed ?? 1)), { observers: [story] });
  const { moments, ending } = story.finish();
  return [...moments, ending].flatMap(({ text, details }) => [text, ...details]);
}

function scriptOf(id: string): SubjectInput {
  const mutant = mutants().find((one) => one.id === id);
  const scenario = mutant && scriptScenario(mutant);
  assert(scenario);
  return scenario;
}

for (const [id, line] of [
  ['paxos-prune-early', /Learn .* learns .* in slot 1, drops slot 1$/],
  ['paxos-promise-not-persisted', /restarts: n\d has lost its promise$/],
  ['paxos-stale-snapshot', /InstallSnapshot .* installs .* up to slot \d/],
  ['pbft-gc-before-nv-verified', /NewView .* drops .*certificate/],
  ['pbft-client-one-reply', /^n\d → c\d ok \d+ \(a lie, where response.value/],
  ['pbft-readonly-f1', /^n\d → c\d ok null \(a lie, where response.value/],
] as const) {
  slow(`the story of ${id} shows the wrong step on one page`, () => {
    const story = storyOf(scriptOf(id));
    expect(story).toContainEqual(expect.stringMatching(line));
    expect(story.length).toBeLessThanOrEqual(40);
  });
}

slow('a schedule that passes is told without the fields of its messages', () => {
  const story = storyOf({ ...scriptOf('paxos-prune-early'), mutants: [] });
  expect(story.join('\n')).toContain('becomes leader');
  expect(story).toContain('n1 → n2 Prepare: n2 promises 1.n1');
});
