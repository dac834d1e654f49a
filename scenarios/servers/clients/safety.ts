/** For scenarios with a `client`, which are inconclusive anyway if no call returns. */
export { always } from './rules.ts';
