/** What a replay shows if the trace of another release runs differently: the recorded run. */
import type { Violation } from '../../engine/index.ts';
import { violationOf } from '../../pipeline/index.ts';
import { formatStory, printable, storyJson, storyLines } from '../../report/index.ts';
import { packageVersion } from '../../support/package/index.ts';
import { violationText, type Trace } from '../../trace/index.ts';
import type { Session } from '../terminal/index.ts';

export const isOfOtherRelease = ({ header }: Trace): boolean => header.engine !== packageVersion();

interface OtherReleaseJson {
  /** The release that recorded the trace, and this one. */
  readonly releases?: { readonly recorded: string; readonly actual: string };
  /** The run as the other release recorded it. `story` is null if the trace has none. */
  readonly recorded?: { readonly violation: Violation | null; readonly story: string[] | null };
}

/** Empty for a trace of this release. */
export function otherReleaseJson(trace: Trace): OtherReleaseJson {
  if (!isOfOtherRelease(trace)) return {};
  const story = trace.footer?.story;
  return {
    releases: { recorded: trace.header.engine, actual: packageVersion() },
    recorded: {
      violation: violationOf(trace),
      story: storyJson(story ? storyLines(story) : null),
    },
  };
}

export function otherReleaseText(trace: Trace, session: Session): string {
  const [recorded, actual] = [printable(trace.header.engine), packageVersion()];
  const story = trace.footer?.story;
  return (
    `\nThe run that Schism ${recorded} recorded:\n${printable(violationText(trace))}\n` +
    (story ? formatStory(story, session) : '  The trace has no story; `view` shows its events.\n') +
    `\nThis is Schism ${actual}, which may run the same code differently. If the trace diverges ` +
    `with\n${recorded} too, the code has changed or is not deterministic.\n`
  );
}
