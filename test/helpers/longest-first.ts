/** Starts the longest files first, so that both workers finish together. */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { withSlashes } from './paths.ts';
import measured from './seconds.json' with { type: 'json' };

const seconds: Readonly<Record<string, number>> = measured;

/** A new or short file has no record. */
function secondsOf({ project, moduleId }: TestSpecification): number {
  return seconds[`${project.name} ${withSlashes(relative(project.config.root, moduleId))}`] ?? 0;
}

/**
 * A worker restarts when its project changes. The longest outside files leave a large heap, which
 * slows every later fork and collection, so the other projects run between them and the rest.
 */
function roundOf(file: TestSpecification): number {
  const round = ['outside', 'quick', 'slow'].indexOf(file.project.name);
  return round === 0 && secondsOf(file) < 60 ? 3 : round;
}

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted(
      (a, b) => roundOf(a) - roundOf(b) || secondsOf(b) - secondsOf(a),
    );
  }
}
