/** Explores a scenario's whole state space within bounds. */
import { aside, takeSteps, tallyOf, type Tally, type Violation } from '../../engine/index.ts';
import { BreadthFirst } from '../../search/model-checker/index.ts';
import type { Exploration, WorldModel, WorldState } from '../../search/model-checker/index.ts';
import { tryChanged, type Subject } from '../../load/run/index.ts';
import { removing, setting } from '../../scenario/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import { begin } from '../../play/index.ts';
import type { Target } from '../target.ts';
import { nextTurn } from '../../support/io/index.ts';

export interface ExhaustTarget extends Target {
  /** Creates a model. With `forgetful`, it drops the messages that the protocol declares inert. */
  makeModel(forgetful: boolean, subject: Subject): WorldModel;
  readonly maxStates: number;
}

export interface Exhausted {
  readonly exploration: Exploration<WorldState, number>;
  /** A message that the protocol declares inert although it has an effect, or null. */
  readonly falseClaim: string | null;
  /** The entries of `known` whose failures have occurred, by index. */
  readonly knownEntries: ReadonlySet<number>;
  /** What the monitors of rules have noted. */
  readonly tally: Tally;
  /** The violation at the end of the path, or null. */
  readonly violated: Violation | null;
  /** The violating path as an ordinary run. Null if there is none or no schedule reproduces it. */
  readonly shortest: ShrunkFailure | null;
}

export interface ExhaustOptions {
  readonly isOver: () => boolean;
  readonly onProgress: (states: number, depth: number) => void;
}

/** The number of states between two checks of the time limit and of signals. */
const SLICE = 4096;

/** Each state is one step of the protocol, so that a handler which never returns is ended. */
function advance(
  search: BreadthFirst<WorldState, number>,
  { protocol }: WorldModel,
): Exhausted['exploration'] | null {
  if (protocol.takeSteps === undefined) return search.advance(SLICE);
  let exploration: Exhausted['exploration'] | null = null;
  let left = SLICE;
  takeSteps(protocol, () => (exploration = search.advance(1)) === null && --left > 0);
  return exploration;
}

/** Trusts the protocol's inert messages first. If that proves wrong, explores again with them. */
export async function exhaust(
  target: ExhaustTarget,
  { isOver, onProgress }: ExhaustOptions,
): Promise<Exhausted> {
  let falseClaim: string | null = null;
  for (const forgetful of [true, false]) {
    const model = target.makeModel(forgetful, target.subject);
    const search = new BreadthFirst(model, { maxStates: target.maxStates });
    let exploration: Exhausted['exploration'] | null = null;
    while (exploration === null) {
      exploration = isOver() ? search.stop() : advance(search, model);
      onProgress(search.distinct, search.levels);
      // Node delivers signals only between ticks of the event loop.
      await nextTurn();
    }
    const { violation } = exploration;
    const { knownEntries } = model;
    const tally = tallyOf(model.tallied());
    if (violation !== null) {
      const violated = model.violationIn(violation.state) ?? null;
      const shortest = violated === null ? null : aside(() => asRun(target, violation.steps));
      return { exploration, falseClaim, knownEntries, tally, violated, shortest };
    }
    const claim = forgetful ? model.auditInert() : null;
    if (claim === null)
      return { exploration, falseClaim, knownEntries, tally, violated: null, shortest: null };
    falseClaim = claim;
  }
  throw new Error('a model that drops no inert messages cannot report a false claim');
}

function asRun({ subject, seed }: Target, schedule: readonly unknown[]): ShrunkFailure | null {
  const edits = setting({ schedule, after_schedule: 'stop' });
  const unused = removing('faults', 'random_faults', 'shows');
  const scheduled = tryChanged(subject, [...unused, ...edits]);
  if (scheduled === null) return null;
  const { world, failure: refusal, steps } = begin(scheduled, seed);
  const { violation } = world;
  if (refusal !== null || violation === null) return null;
  const failure = { subject, seed, steps, violation, atEnd: false };
  return { failure, shrunk: null, found: null, lengths: [steps.length] };
}
