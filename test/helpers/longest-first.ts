/** Starts the longest test files first, so that both workers finish at about the same time. */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import measured from './seconds.json' with { type: 'json' };

const seconds: Readonly<Record<string, number>> = measured;

function secondsOf({ project, moduleId }: TestSpecification): number {
  return seconds[`${project.name} ${relative(project.config.root, moduleId)}`] ?? 0;
}

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // A project's files stay together, because a worker restarts when its project changes.
    return (await super.sort(files)).toSorted(
      (a, b) => a.project.name.localeCompare(b.project.name) || secondsOf(b) - secondsOf(a),
    );
  }
}
