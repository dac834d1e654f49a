/** Gives a finding the key that tells it from other bugs under its rule. */
import type { Finding } from './findings.ts';
import type { History } from './history.ts';

/** Details that are specific enough to be a whole key. */
export const CAUSES = {
  restore: 'across a restore',
  laterRemoval: 'with ack_policy all, after the removal of a later message',
  firstSequence: 'first_seq after a purge up to a sequence among deletions',
  lastOfSubject: 'no last message after the removal of later ones',
} as const;

export interface Circumstances {
  /** A connection was lost since the stream's creation. */
  readonly mayHaveRestarted: boolean;
  readonly isEncrypted: boolean;
}

/** Replication, memory and recovery from files are separate parts of the server, with separate bugs. */
function partOf({ configs }: History, { mayHaveRestarted }: Circumstances): string {
  if (configs.some(({ num_replicas }) => num_replicas !== configs[0].num_replicas))
    return 'after scaling';
  if (configs[0].num_replicas > 1) return 'with replicas';
  if (configs[0].storage === 'memory') return 'in memory';
  return mayHaveRestarted ? 'after a restart' : 'without a restart';
}

export function keyOf(
  [rule, , detail]: Finding,
  history: History,
  circumstances: Circumstances,
): string {
  if (detail && Object.values<string>(CAUSES).includes(detail)) return detail;
  const encryption = rule === 'no-lost-stream' && circumstances.isEncrypted && 'encrypted';
  return [detail, encryption, partOf(history, circumstances)].filter(Boolean).join(', ');
}
