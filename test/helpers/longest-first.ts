/** Starts the guides first, and then the longest files, so that both workers finish together. */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { GUIDES } from '../../scripts/ci-budgets.mjs';
import { recordedSeconds } from './deadline.ts';
import { withSlashes } from './paths.ts';

function pathOf({ project, moduleId }: TestSpecification): string {
  return withSlashes(relative(project.config.root, moduleId));
}

function secondsOf(file: TestSpecification): number {
  return recordedSeconds(file.project.name, pathOf(file));
}

/**
 * A worker restarts when its project changes. The longest outside files leave a large heap, which
 * slows every later fork and collection, so the other projects run between them and the rest.
 */
function roundOf(file: TestSpecification): number {
  if (GUIDES.parts.test(`${file.project.name} ${pathOf(file)}`)) return -1;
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
