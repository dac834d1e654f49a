/** The facts that the nodes of a class have noted in a run. They outlast a crash of their node. */
import type { RunFact } from '../run-facts/tally.ts';

/** The latest is first. A fork shares the list, and adds to its own head. */
export interface NotedFacts {
  readonly fact: RunFact;
  readonly before: NotedFacts | null;
}

export function factsIn(noted: NotedFacts | null = null): RunFact[] {
  const facts: RunFact[] = [];
  for (let one = noted; one !== null; one = one.before) facts.push(one.fact);
  return facts;
}
