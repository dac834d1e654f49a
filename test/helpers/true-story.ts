/** The property that the story of a run says only what happened in it. */
import * as fc from 'fast-check';
import { Story } from '../../sim/report/story/story.ts';
import { scenarios } from '../../sim/frontends/property/index.ts';
import type { Prepared } from '../../sim/scenario/index.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { falseClaims } from './claims.ts';
import { Witness } from './witness.ts';

/** It tells a schedule by the overview too, and not by its steps. */
export class Overview extends Story {
  override afterSchedule(): void {}
}

/** Clean Raft under faults that overlap; for fast-check's `assert`, with a seed. */
function storyIsTrue(unusedPatterns = new Set<RegExp>()) {
  const base = { protocol: 'raft', expect: 'holds' } as const;
  const faults = { most: 6, withinMs: 3000 } as const;
  return fc.property(scenarios({ base, faults, nodes: [2, 5], faultFreeMs: 1500 }), (scenario) => {
    checkStory(scenario.subject.prepare(scenario.seed), unusedPatterns);
  });
}

/** Throws if the story of a run of Raft has a false sentence. */
export function checkStory(prepared: Prepared, unusedPatterns: Set<RegExp>): void {
  const [story, witness] = [new Overview(), new Witness()];
  runScenario(prepared, { observers: [story, witness] });
  const claims = falseClaims(story.finish(), witness, unusedPatterns);
  if (claims.length > 0) throw new Error(claims.join('\n'));
}

/** The predicate plays the scenarios by itself, which `fc.assert` would call inconclusive. */
export function assertTrueStories(seed: number, numRuns: number, unusedPatterns?: Set<RegExp>) {
  const result = fc.check(storyIsTrue(unusedPatterns), { seed, numRuns });
  if (result.failed)
    throw new Error(fc.defaultReportMessage(result), { cause: result.errorInstance });
}
