/** A lock that one client holds at a time, plain or with fencing tokens. */
import type { LockInput, LockOutput } from '../../../sim/history/index.ts';
import { type Model, show } from '../model.ts';
import { type Whole, plus } from './whole.ts';

interface LockState {
  readonly isHeld: boolean;
  /** Null if the acquire named no owner. */
  readonly owner: string | null;
  /** The greatest fencing token handed out. */
  readonly token: Whole;
}

type LockModel = Model<LockState, LockInput, LockOutput>;

/** A lock: acquire needs it free, release needs it held (by the owner, where owners are named). */
export function mutex(): LockModel {
  return lock('mutex', (token) => token);
}

/**
 * A lock whose `acquire` returns a fencing token greater than all earlier ones. An acquire with an
 * unknown result uses up at least one token (Kleppmann, "How to do distributed locking", 2016).
 */
export function fencedLock(): LockModel {
  const fenced = lock('fenced-lock', (token, output) => {
    if (output === undefined) return plus(token, 1);
    const isToken = typeof output === 'number' || typeof output === 'bigint';
    return isToken && output > token ? output : null;
  });
  return { ...fenced, coarser: mutex() };
}

function lock(
  name: string,
  nextToken: (token: Whole, output: LockOutput | undefined) => Whole | null,
): LockModel {
  return {
    name,
    initial: { isHeld: false, owner: null, token: 0 },
    step(state, input, output) {
      const owner = input.owner ?? null;
      if (input.type === 'release') {
        const mayRelease = state.isHeld && (owner === null || owner === (state.owner ?? owner));
        if (output === false) return mayRelease ? null : state;
        return mayRelease ? { ...state, isHeld: false, owner: null } : null;
      }
      if (output === false) return state.isHeld ? state : null;
      const token = nextToken(state.token, output);
      return state.isHeld || token === null ? null : { isHeld: true, owner, token };
    },
    isPure: (_input, output) => output === false,
    describe(input, output) {
      const who = input.owner === undefined ? '' : ` by ${input.owner}`;
      const answer = output === undefined || output === null ? '' : ` → ${show(output)}`;
      return `${input.type}${who}${answer}`;
    },
  };
}
