/** Primary-backup replication and its overridable rules. */
export { replication } from './index.ts';
export { paperRules, type ReplicationRules } from './rules.ts';
