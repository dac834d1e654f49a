/** Answers good guesses at commands and flags, for which the nearest spelling is no help. */
import type { Command } from 'commander';

const LESSONS = 'to list the lessons, use the command list lessons';
const QUESTIONS = `a question is written as a scenario: see docs/schedules.md; ${LESSONS}`;

/** The scenario keys that users try as flags, each with an example. */
const KEYS = new Map([
  ['--protocol', 'protocol=multi-paxos'],
  ['--nodes', 'cluster_config.nodes=5'],
  ['--mutant', '"mutants=[NAME]"'],
  ['--mutants', '"mutants=[NAME]"'],
  ['--clients', 'workload.clients=3'],
  ['--duration', 'duration=10s'],
]);

export function hintForWord(word: string): string | null {
  if (/^(?:lessons?|learn|teach|tutorial)$/.test(word)) return LESSONS;
  return /^(?:ask|questions?|why)$/.test(word) ? QUESTIONS : null;
}

function hintFor(command: string, word: string): string | null {
  const setting = KEYS.get(word);
  if (command === 'run' && setting) return `set the scenario's key, as in --set ${setting}`;
  if (command === 'search' && (setting || word === '--set'))
    return 'write the key into the scenario file; only the command run has --set';
  return command === 'list' ? hintForWord(word) : null;
}

/** Replaces commander's suggestion. Its errors name the rejected word only in their text. */
export function answerGuesses(command: Command): void {
  const fail = command.error.bind(command);
  command.error = (message, options) => {
    const word = /(?:unknown option|argument value) '([^'=]+)/.exec(message)?.[1] ?? '';
    const hint = hintFor(command.name(), word);
    return fail(hint === null ? message : `${message.split('\n')[0]}\n(${hint})`, options);
  };
}
