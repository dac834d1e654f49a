/** An exhaustive search that first gives each goal its witness. */
import { exhaust } from '../find/exhaust.ts';
import type { Exhausted, ExhaustOptions, ExhaustTarget } from '../find/exhaust.ts';
import { doubtsAtGoal, goalsOf, seeking } from './goals.ts';
import { saveWitness, type Saving } from './save.ts';
import type { Witness } from './witness.ts';

export interface GoalsExhausted extends Exhausted {
  readonly witnesses: readonly Witness[];
  /** The ids of the goals that no explored state has reached. */
  readonly unreached: readonly string[];
}

interface Options extends ExhaustOptions, Pick<Saving, 'place' | 'style'> {
  readonly onWitness: (witness: Witness) => void;
}

/** An exploration ends at a goal, so the next begins without it. The last one gives the verdict. */
export async function exhaustWithGoals(
  target: ExhaustTarget,
  options: Options,
): Promise<GoalsExhausted> {
  const { subject } = target;
  const saving = { ...options, subject, isOutOfTime: options.isOver };
  const witnesses: Witness[] = [];
  for (let open = goalsOf(subject); ;) {
    const explored = open.length === 0 ? subject : seeking(subject, open);
    const result = await exhaust({ ...target, subject: explored }, options);
    const { violated, shortest, exploration } = result;
    const goal = open.find(({ id }) => id === violated?.invariant);
    if (violated === null || goal === undefined) {
      const own = shortest && { ...shortest, failure: { ...shortest.failure, subject } };
      return { ...result, shortest: own, witnesses, unreached: open.map(({ id }) => id) };
    }
    const foundEvents = exploration.violation?.steps.length ?? 0;
    const run = shortest && { ...shortest.failure, subject: seeking(subject, [goal]) };
    const witness =
      run?.violation.invariant === goal.id
        ? await saveWitness(run, null, saving)
        : {
            goal: goal.id,
            title: goal.title,
            run: null,
            foundEvents,
            doubts: doubtsAtGoal(violated),
            saved: null,
          };
    witnesses.push(witness);
    options.onWitness(witness);
    open = open.filter((one) => one !== goal);
  }
}
