/** Counts what the databases refuse, and notices a statement that never succeeds. */
import { runFact } from '../../../engine/index.ts';
import type { Invariant, Monitor, RunFact, World, WorldView } from '../../../engine/index.ts';
import { maskSecrets } from '../../../support/io/index.ts';
import type { Answer } from '../../machine/index.ts';
import { programOn } from '../protocol.ts';

/** The answers of one tick. The list only grows at its head, so forks share it. */
interface Batch {
  readonly program: string;
  readonly answers: readonly Answer[];
  readonly isAfterFault: boolean;
  readonly before: Batch | null;
}

class Refusals implements Monitor {
  readonly judged = false;
  private latest: Batch | null = null;
  /** By node. A tick stays in its state until the next one, also over the events of faults. */
  private seen: (readonly Answer[] | undefined)[] = [];

  afterEvent(world: WorldView, node: number): null {
    const state = programOn(world.nodes[node]);
    const answers = state?.life.lastTick.answers;
    if (!state || answers === undefined || answers === this.seen[node]) return null;
    this.seen[node] = answers;
    const isAfterFault = (world as World).struck !== null;
    this.latest = { program: state.program, answers, isAfterFault, before: this.latest };
    return null;
  }

  tallied(): RunFact[] {
    const batches: Batch[] = [];
    for (let one = this.latest; one !== null; one = one.before) batches.push(one);
    batches.reverse();
    return [...countsIn(batches), ...outcomesIn(batches)];
  }

  fork(): Refusals {
    return Object.assign(new Refusals(), this, { seen: this.seen.slice() });
  }
}

function* countsIn(batches: readonly Batch[]): Generator<RunFact> {
  for (const { program, answers } of batches) {
    const answered = runFact('command-answered', program);
    for (const { refusal } of answers) {
      if (refusal?.isProbe === true) continue;
      yield answered;
      if (refusal !== null) yield runFact('command-refused', program);
    }
  }
}

function* outcomesIn(batches: readonly Batch[]): Generator<RunFact> {
  const succeeded = new Set<string>();
  const errors = new Map<string, string>();
  const forbidden = new Set<string>();
  // A server that lacks a script refuses it only until the client sends its text.
  const admitted = new Set<string>();
  const serverErrors = new Map<string, string>();
  for (const { answers, isAfterFault } of batches) {
    for (const { statement, refusal } of answers) {
      if (refusal === null) succeeded.add(statement);
      else if (refusal.cause === 'statement') errors.set(statement, refusal.error);
      else if (refusal.cause === 'condition') forbidden.add(statement);
      if (refusal?.cause !== 'server') admitted.add(statement);
      else if (!isAfterFault) serverErrors.set(statement, refusal.error);
    }
  }
  for (const [statement, error] of serverErrors) {
    if (!admitted.has(statement)) errors.set(statement, error);
  }
  for (const statement of succeeded) {
    errors.delete(statement);
    yield runFact('statement-succeeded', maskSecrets(statement));
  }
  for (const statement of forbidden) yield runFact('statement-forbidden', maskSecrets(statement));
  if (errors.size === 0) return;
  const replaced = replacedIn(batches.flatMap(({ answers }) => answers));
  for (const [text, error] of errors) {
    const statement = maskSecrets(text);
    yield runFact('statement-failed', { statement, error: maskSecrets(error) });
    if (replaced.has(text)) yield runFact('statement-replaced', statement);
  }
}

/**
 * The refused statements from which a client has fallen back: it then did the same to the same
 * table or key, with a statement that it had not sent before.
 */
export function replacedIn(answers: readonly Answer[]): Set<string> {
  const replaced = new Set<string>();
  const sent = new Set<string>();
  const refusedAt = new Map<string, Answer[]>();
  for (const answer of answers) {
    const { client, statement, target, action, refusal } = answer;
    const use = `${client} ${statement}`;
    if (target === '' || sent.has(use)) continue;
    sent.add(use);
    const place = `${client} ${target}`;
    const refused = refusedAt.get(place) ?? [];
    if (refusal?.cause === 'statement') {
      refusedAt.set(place, [...refused, answer]);
      continue;
    }
    for (const one of refused) {
      if (one.action === null || action === null || one.action === action)
        replaced.add(one.statement);
    }
  }
  return replaced;
}

/** A program may expect a refusal in a way that Schism cannot see, so this is no violation. */
export const writesAreValid: Invariant = {
  id: 'programs/writes-are-valid',
  title: 'no statement or command is refused every time',
  source: 'the replies of the stand-ins for Postgres and Redis',
  isOnDemand: true,
  create: () => new Refusals(),
};
