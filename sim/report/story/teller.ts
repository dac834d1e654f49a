/** What the stories of protocols and of programs share. */
import type { World } from '../../engine/index.ts';
import { maskedValue } from '../../support/io/index.ts';
import type { StoryData } from '../../trace/index.ts';
import { withoutAppendix, type FullStory } from './appendix.ts';
import { operationsOf } from './history.ts';
import { LongIntegers } from './long-integers.ts';

export abstract class Teller {
  /** `begin` sets it before the first event. */
  protected world!: World;
  protected readonly integers = new LongIntegers();
  private saved: FullStory | undefined;
  /** It completes the collected lines in place, so it cannot be repeated. */
  protected abstract tell(): FullStory;

  /** Call it after the run. */
  finish(): FullStory {
    if (this.saved !== undefined) return this.saved;
    const story = this.integers.unquotedIn(this.tell());
    const operations = operationsOf(this.world);
    return operations.length === 0 ? story : { ...story, operations };
  }
  /** `explain` does not know the secrets of the run, so they are masked here. */
  storyToSave(): StoryData {
    this.saved = this.finish();
    return maskedValue(withoutAppendix(this.saved));
  }
}
