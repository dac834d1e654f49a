/** What several commands print or write of a run: story, failure, page, JUnit. */
export { failureText } from './failure.ts';
export { junitText, type TestCase } from './junit.ts';
export { writePageBeside } from './page-beside.ts';
export { catalogueOf, retold } from './retold.ts';
export { taleLines, taleText } from './tale.ts';
