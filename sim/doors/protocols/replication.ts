/** Primary and backups, with the rules to override. */
export { replication } from '../../../protocols/replication/index.ts';
export { paperRules, type ReplicationRules } from '../../../protocols/replication/rules.ts';
