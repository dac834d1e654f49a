/** The parts that reports need. `entry.ts` is not exported here: it loads the programs' runtime. */
export { statisticsOf, type Outcomes, type Quantiles, type Statistics } from './statistics.ts';
