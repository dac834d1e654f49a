/**
 * Lets a process survive an uncaught error that `known` accepts with `continue: true`, so that a
 * run can show what lies behind the crash. Only the simulated Node.js can do that.
 */
import { showsDefect } from '../../../engine/index.ts';
import type { AnyMessage, Effects, KnownEffects } from '../../../engine/index.ts';
import type { Input, Moment, Outputs, Process, Uncaught } from '../../machine/index.ts';
import { placeOf, stepAfter } from '../phases/processes.ts';
import { uncaughtAssertionText } from './assertions.ts';
import { uncaughtIdentity } from './crash-key.ts';
import { takeInput } from './service/wire.ts';

type Actions = Pick<Effects<AnyMessage, string>, 'self' | 'log'> & KnownEffects;

/** The fields of a program's state that decide whether it survives. */
interface Running {
  readonly life: Process;
  readonly program: string;
  readonly restartMs: number | null;
  readonly isStopping?: boolean;
}

/** A check that reports uncaught errors. */
interface CrashCheck {
  readonly invariant: string;
  /** Its message after the host's name. An entry of `known` may quote it. */
  readonly textOf: (stack: string) => string;
  /** False if it leaves an exit of this process to the supervisor. */
  readonly applies: (state: Running, stack: string) => boolean;
}

const firstLine = (stack: string): string => stack.split('\n', 1).join('');

export function crashText(stack: string): string {
  const assertion = uncaughtAssertionText(stack);
  if (assertion !== null) return `failed its assertion ${assertion}`;
  return `exited with an uncaught error: ${firstLine(stack)}`;
}

export function serviceCrashText(stack: string): string {
  return `exits with an uncaught ${firstLine(stack)}`;
}

const CHECKS: readonly CrashCheck[] = [
  {
    invariant: 'service/no-exit',
    textOf: serviceCrashText,
    applies: ({ restartMs, life }) => restartMs === null || life.lastTick.hasServer,
  },
  {
    invariant: 'programs/no-uncaught-error',
    textOf: crashText,
    applies: ({ restartMs, life }, stack) =>
      restartMs === null ||
      placeOf(life).spec.role?.minUptimeUs !== undefined ||
      showsDefect(firstLine(stack)),
  },
];

/**
 * Gives a process its input. The key of an error is known only after the tick, so the process first
 * survives all errors. If one of them is not accepted, it takes the input again, and ends there.
 */
export function takeSurviving(
  state: Running,
  input: Input,
  moment: Moment,
  effects: Actions,
): Outputs {
  const { life } = state;
  const checks = CHECKS.filter((one) => effects.mayGoOnAfter?.(one.invariant));
  if (checks.length === 0 || !canSurvive(state)) return takeInput(life, input, moment);
  const outputs = takeInput(life, input, { ...moment, survives: Infinity });
  for (const [index, uncaught] of (outputs.uncaught ?? []).entries()) {
    if (!uncaught.isSurvived) break;
    const reporting = checks.filter((one) => one.applies(state, uncaught.stack));
    if (!isAccepted(state, uncaught, reporting, effects)) {
      life.undo?.();
      return takeInput(life, input, { ...moment, survives: index });
    }
    const text = `Uncaught ${firstLine(uncaught.stack)} (the process is kept alive)`;
    effects.log({ event: 'printed', context: { text } });
  }
  return outputs;
}

/** A crash is no failure in a shutdown, or in a command that goes on after it, as `a || b` does. */
function canSurvive({ life, isStopping }: Running): boolean {
  if (!life.isUserCode || life.undo === undefined) return false;
  return isStopping !== true && stepAfter(life, { code: 1 }) === null;
}

function isAccepted(
  { program, life }: Running,
  uncaught: Uncaught,
  checks: readonly CrashCheck[],
  effects: Actions,
): boolean {
  const identity = uncaughtIdentity(program, uncaught, life);
  // Each check is asked, so that each entry that matches is counted.
  const answers = checks.map(({ invariant, textOf }) => {
    const message = `${effects.self} ${textOf(uncaught.stack)}`;
    return effects.goesOnAfter?.(invariant, { message, facts: [], ...identity });
  });
  return answers.includes(true);
}
