/** Chain replication, with the rules to override. */
export { chainReplication } from './index.ts';
export { paperRules, type ChainRules } from './rules.ts';
