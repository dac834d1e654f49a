/** What the stories of protocols and of programs share. */
import type { World } from '../../engine/index.ts';
import { maskedValue } from '../../support/io/index.ts';
import type { RunObserver, StoryData } from '../../trace/index.ts';
import { withoutAppendix, type FullStory } from './appendix.ts';
import { LongIntegers } from './long-integers.ts';

/** What calls of `finally` at earlier moments of a run have shown. */
export interface Harm {
  /** The events after which it fails for the first time, and with the values of the end. */
  readonly first: number;
  readonly last: number;
  /** The time of the latter, in microseconds. */
  readonly at: number;
  /** False if it may only wait for progress, and so fails for a while in healthy runs too. */
  readonly isLasting: boolean;
}

/** The observer that tells a run, of any kind of node. */
export interface RunTeller extends RunObserver {
  finish(): FullStory;
  storyToSave(): StoryData;
  begin(world: World): void;
  seeFinally?(harm: Harm | null): void;
}

export abstract class Teller {
  protected readonly integers = new LongIntegers();
  private saved: FullStory | undefined;
  /** It completes the collected lines in place, so it cannot be repeated. */
  protected abstract tell(): FullStory;

  /** Call it after the run. */
  finish(): FullStory {
    return this.saved ?? this.integers.unquotedIn(this.tell());
  }
  /** `explain` does not know the secrets of the run, so they are masked here. */
  storyToSave(): StoryData {
    this.saved = this.finish();
    return maskedValue(withoutAppendix(this.saved));
  }
}
