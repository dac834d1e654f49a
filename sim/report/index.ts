/** Reports of a run for commands and tests: story, failure, HTML and JUnit. */
export { firstWrongStepLine, markWrongStep, type WrongStep } from './early-warning.ts';
export { causeText, type Cause } from './failure.ts';
export { whyText } from './why.ts';
export { acceptTextOf, layOutFailure, type FailureParts } from './layout.ts';
export { foundAgainText, keptText, recheckCommand } from './found.ts';
export { shrinkProgressText, needLines, shrinkText, toldJson, toldStory } from './found.ts';
export type { ArtifactPaths, Told, Reported, ShrinkProgress } from './found.ts';
export { junitText, type TestCase } from './junit.ts';
export { pageStory, writeHtmlReport } from './html-report.ts';
export { catalogueOf, replayStory } from './replay-story.ts';
export { playingAgain, storyFor } from './story-for.ts';
export { formatLines, formatStory, printable, storyJson, storyLines } from './story-text.ts';
export { unreachedProbes } from './unreached.ts';
export { rareIn, rareLines, rareNeeds, rareText, type RareNeed } from './rare.ts';
export { saveLog, saveWriteUp, writeUpPaths } from './markdown/files.ts';
export { writeUp, type WriteUp } from './markdown/write-up.ts';
export { withoutAppendix } from './story/index.ts';
export { acceptText, knownEntryText } from './known-entry.ts';
export {
  areOutsideFaultModel,
  faultModelNote,
  isOutsideFaultModel,
  failedFaultModelNote,
  passedFaultModelNote,
} from './fault-model.ts';
