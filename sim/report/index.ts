/** Reports of a run for commands and tests: story, failure, HTML and JUnit. */
export { failureText } from './failure.ts';
export { causeText, keptText, shrinkProgressText, shrinkText } from './found.ts';
export type { KeptPaths, Reported, ShrinkProgress } from './found.ts';
export { junitText, type TestCase } from './junit.ts';
export { writePageBeside } from './page-beside.ts';
export { catalogueOf, retold } from './retold.ts';
export { taleLines, taleText } from './tale.ts';
