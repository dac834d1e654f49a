/** Notices a write that a stand-in refuses because its statement is wrong. */
import { runFact } from '../../../engine/index.ts';
import type { Invariant, Monitor, RunFact, WorldView } from '../../../engine/index.ts';
import { maskSecrets } from '../../../support/io/index.ts';
import { programOn } from '../protocol.ts';

class Writes implements Monitor {
  readonly judged = false;
  /** By statement: its first error, or null once it has succeeded. Replaced, never changed. */
  private outcomes: ReadonlyMap<string, string | null> = new Map();

  afterEvent({ nodes }: WorldView, node: number): null {
    for (const [statement, error] of programOn(nodes[node])?.life.lastTick.writes ?? []) {
      const known = this.outcomes.get(statement);
      const isNews = known === undefined || (known !== null && error === null);
      if (isNews) this.outcomes = new Map(this.outcomes).set(statement, error);
    }
    return null;
  }

  tallied(): RunFact[] {
    return [...this.outcomes].map(([statement, error]): RunFact => {
      const text = maskSecrets(statement);
      if (error === null) return runFact('statement-succeeded', text);
      return runFact('statement-failed', { statement: text, error: maskSecrets(error) });
    });
  }

  fork(): Writes {
    return Object.assign(new Writes(), this);
  }
}

/** A program may try a statement to learn the schema, so this is a gap and no violation. */
export const writesAreValid: Invariant = {
  id: 'programs/writes-are-valid',
  title: 'no write always fails because its statement is wrong',
  source: 'the replies of the stand-ins for Postgres and Redis',
  isOnDemand: true,
  create: () => new Writes(),
};
