/** Validates a lesson's challenge: the protocol must have its mutant and its goal. */
import { isEventual } from '../../engine/index.ts';
import type { ProtocolEntry } from '../catalogue.ts';
import { challenge } from '../schema/lesson.ts';
import { hint } from '../suggest.ts';
import type { Located } from './issues.ts';

/** `lesson` is as written: its other parts may be wrong. */
export function checkChallenge(
  lesson: unknown,
  scenarioNodes: number,
  entry: ProtocolEntry | undefined,
): Located[] {
  const written = (lesson as { challenge?: unknown } | null | undefined)?.challenge;
  if (written === undefined || entry === undefined) return [];
  const { data } = challenge.safeParse(written);
  if (data === undefined) return [];
  const { mutant, goal, nodes = scenarioNodes } = data;
  const problems: Located[] = [];
  const add = (key: string, message: string): void => {
    problems.push({ path: ['lesson', 'challenge', key], at: 'value', message });
  };
  const broken = entry.mutants.find(({ id }) => id === mutant);
  if (mutant !== undefined && broken === undefined) {
    const mutants = entry.mutants.map(({ id }) => id);
    add('mutant', `${entry.name} has no mutant "${mutant}"${hint(mutant, mutants)}`);
  }
  if (broken !== undefined && nodes < broken.minNodes) {
    add('mutant', `${mutant} has no effect on ${nodes} nodes: set nodes: ${broken.minNodes}`);
  }
  // A live run keeps no history, and has no end at which progress would be due.
  const goals = entry.invariants.filter((one) => !isEventual(one)).map(({ id }) => id);
  if (!goals.includes(goal)) {
    add('goal', `${entry.name} has no safety invariant "${goal}"${hint(goal, goals, 'it has')}`);
  }
  return problems;
}
