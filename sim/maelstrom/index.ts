/** What reports need of a Maelstrom test. `entry.ts` runs one, and loads the programs' runtime. */
export { plannedOperations } from './plan.ts';
export { bodyText } from './format.ts';
export { statisticsOf, type Outcomes, type Quantiles, type Statistics } from './statistics.ts';
