/** Primary and backups, with the rules to override. */
export { replication } from './index.ts';
export { paperRules, type ReplicationRules } from './rules.ts';
