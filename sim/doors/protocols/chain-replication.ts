/** Chain replication, with the rules to override. */
export { chainReplication } from '../../../protocols/chain-replication/index.ts';
export { paperRules, type ChainRules } from '../../../protocols/chain-replication/rules.ts';
