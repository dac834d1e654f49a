/** The golden conversations cover the rules: every mutant changes the output of at least one. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replicationMutants } from '../../protocols/replication/mutants.ts';
import { paperRules, type ReplicationRules } from '../../protocols/replication/api.ts';
import { answer, ConversationError } from '../golden/conversation.ts';
import { replicationDialect } from '../golden/dialects/replication.ts';

const folder = new URL('../golden/replication/', import.meta.url);
const files = readdirSync(folder).map((name) => ({
  name,
  text: readFileSync(new URL(name, folder), 'utf8'),
}));

/**
 * Conversations do not show timer durations, never wait ten seconds, and have no steady load, no
 * flood of duplicates and no client that waits for a response.
 */
const untold = [
  'semisync-timeout-fallback',
  'network-error-as-success',
  'fallback-awaits-quiet',
  'backup-refusals-multiply',
];

test.each(replicationMutants.filter(({ id }) => !untold.includes(id)))(
  'the mutant $id changes at least one conversation',
  ({ rules }) => {
    const wrong: ReplicationRules = { ...paperRules, ...rules };
    expect(files.some(({ name, text }) => isDifferent(text, name, wrong))).toBe(true);
  },
);

/** Whether different rules change the output, or omit a message that the file expects. */
function isDifferent(text: string, name: string, rules: ReplicationRules): boolean {
  try {
    return answer(text, name, { dialect: replicationDialect, rules }) !== text;
  } catch (error) {
    if (error instanceof ConversationError) return true;
    throw error;
  }
}
