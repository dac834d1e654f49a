/** Chain replication and its overridable rules. */
export { chainReplication } from './index.ts';
export { paperRules, type ChainRules } from './rules.ts';
