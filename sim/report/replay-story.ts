/** Builds the story of a recorded run by repeating the run with a story observer. */
import { catalogue as shipped, catalogueFor, withKnownSecrets } from '../load/registry/index.ts';
import { loadScenario, prepare, type Catalogue, type Prepared } from '../scenario/index.ts';
import { withChecksOf, followPrepared, readTrace, runScenario } from '../trace/index.ts';
import type { RunObserver } from '../trace/index.ts';
import { openStore } from './viewer/index.ts';
import type { FullStory, Harm, StoryLine } from './story/index.ts';
import { storyFor } from './story-for.ts';

/** Replaying more events than this would noticeably delay the viewer. */
const MOST_EVENTS = 100_000;

/**
 * Null if the trace is damaged, if it is a very long pass, or if its scenario now produces a
 * different run. `harm`: what is known about a failure of `finally`. `isShrunk`: see `storyFor`.
 */
export function replayStory(
  bytes: Uint8Array,
  catalogue: Catalogue = shipped,
  harm: Harm | null = null,
  isShrunk?: boolean,
): FullStory | null {
  const { store } = openStore(bytes);
  if (store === null || store.footer === null) return null;
  const { violation, story: saved = null } = store.footer;
  // A failure gets its story however long it is, but only once.
  if (store.count > MOST_EVENTS && (violation === null || saved !== null)) return saved;
  const { seed, scenario } = store.header;
  // Without the user's code, its secrets are of no use.
  const text = catalogue === shipped ? scenario.text : withKnownSecrets(scenario.text);
  const loaded = loadScenario(text, { file: scenario.file, catalogue });
  if (!loaded.ok) return null;
  const prepared = withChecksOf(store.footer, prepare(loaded.scenario, { seed, catalogue }));
  const story = storyFor(prepared, undefined, isShrunk);
  const isOwnRun = violation === null && store.header.asPlayed !== true;
  const isSame = isOwnRun
    ? runAgain(prepared, store.count, story) === store.footer.hash
    : follow(bytes, prepared, story);
  if (!isSame) return null;
  story.seeFinally?.(harm);
  return loaded.scenario.slow_nodes === true ? withSlowNodes(story.finish()) : story.finish();
}

/** Runs a passing scenario again, because its story tells the schedule. Returns the run's hash. */
function runAgain(prepared: Prepared, events: number, story: RunObserver): string {
  // The trace may come from a long run that was interrupted.
  const maxEvents = Math.min(prepared.limits.maxEvents, events + 1);
  const bounded = { ...prepared, limits: { ...prepared.limits, maxEvents } };
  return runScenario(bounded, { observers: [story] }).hash;
}

/** It is part of the first line, so that the page, `explain` and JSON say it too. */
function withSlowNodes(story: FullStory): FullStory {
  const noted = (line: StoryLine) => ({
    ...line,
    text: `${line.text}; in this run, nodes and messages may be slow`,
  });
  return { ...story, moments: story.moments.map((line, i) => (i === 0 ? noted(line) : line)) };
}

/** Follows the trace's events, and returns whether they still give its run or its violation. */
function follow(bytes: Uint8Array, prepared: Prepared, story: RunObserver): boolean {
  const { trace } = readTrace(bytes);
  if (!trace?.footer) return false;
  const { world, hash } = followPrepared(trace, prepared, [story]);
  if (hash === trace.footer.hash) return true;
  const { violation } = world;
  const recorded = trace.footer.violation;
  if (violation === null || violation.invariant !== recorded?.invariant) return false;
  // Another version may word the same violation differently, or date it differently.
  return violation.event === recorded.event || violation.message === recorded.message;
}

/**
 * A catalogue that includes the protocol or programs named by the trace. This runs the user's
 * modules.
 */
export async function catalogueOf(bytes: Uint8Array): Promise<Catalogue> {
  const scenario = openStore(bytes).store?.header.scenario;
  if (scenario === undefined) return shipped;
  return catalogueFor(withKnownSecrets(scenario.text), scenario.file, shipped);
}
