/** A witness: a short run that reaches a goal, and passes. */
import type { Reason } from '../../reasons/index.ts';
import type { ArtifactPaths } from '../../report/index.ts';
import type { FullStory } from '../../report/story/index.ts';

export interface Witness {
  readonly goal: string;
  readonly title: string;
  /** The number of the run that has found it. Null for an exhaustive search. */
  readonly run: number | null;
  readonly foundEvents: number;
  /** Why the rule may not ask what its title says. */
  readonly doubts: readonly Reason[];
  /** Null if no scenario reproduces the run. */
  readonly saved: SavedRun | null;
}

interface SavedRun {
  readonly events: number;
  readonly isMinimal: boolean;
  /** The options that it needs and that the scenario does not set. */
  readonly tunedOptions: readonly string[];
  readonly storyData: FullStory | null;
  readonly paths: ArtifactPaths | null;
}
