/** What the stories of protocols and of programs share. */
import { maskedValue } from '../../support/io/index.ts';
import type { StoryData } from '../../trace/index.ts';
import { withoutAppendix, type FullStory } from './appendix.ts';
import { LongIntegers } from './long-integers.ts';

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
