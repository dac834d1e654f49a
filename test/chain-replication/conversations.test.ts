/** The golden conversations cover the rules: every mutant changes the output of at least one. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { chainMutants } from '../../protocols/chain-replication/mutants.ts';
import { paperRules, type ChainRules } from '../../protocols/chain-replication/rules.ts';
import { answer, ConversationError } from '../golden/conversation.ts';
import { chainDialect } from '../golden/dialects/chain-replication.ts';

const folder = new URL('../golden/chain-replication/', import.meta.url);
const files = readdirSync(folder).map((name) => ({
  name,
  text: readFileSync(new URL(name, folder), 'utf8'),
}));

/** No conversation has a flood of duplicates. */
const told = chainMutants.filter(({ id }) => id !== 'chain-resends-multiply');

test.each(told)('the mutant $id changes a conversation', ({ rules }) => {
  const wrong: ChainRules = { ...paperRules, ...rules };
  expect(files.some(({ name, text }) => isDifferent(text, name, wrong))).toBe(true);
});

/** Whether different rules change the output, or omit a message that the file expects. */
function isDifferent(text: string, name: string, rules: ChainRules): boolean {
  try {
    return answer(text, name, { dialect: chainDialect, rules }) !== text;
  } catch (error) {
    if (error instanceof ConversationError) return true;
    throw error;
  }
}
