/** What a program written for release 8fc1bea4 adds to that of 9857d01f, which it could use too. */
import { NoEffect } from 'schism';
import type { RegisterAdapter, SearchOptions, SimulateOptions } from 'schism';
import { agreement } from 'schism/engine';
import type { AgreementOptions, Invariant, StatedBounds } from 'schism/engine';
import { isRemoved } from 'schism/observe';
import type { KeyedMessage, KeyedRule } from 'schism/programs';
import { program as earlier } from '../9857d01f/program.ts';

type Maybe<Value> = Value | undefined;

/** Each reader states the type of every field that it reads. */
export const readers = {
  search: (it: SearchOptions): Maybe<boolean> => it.strict,
  simulate: (it: SimulateOptions): Maybe<boolean> => it.strict,
  bounds: (it: StatedBounds): Maybe<number>[] => [it.crashes, it.restarts, it.epochs, it.requests],
  invariant: (it: Invariant): Maybe<boolean>[] => [it.holdsOnceJudged, it.canContinue],
  violation: (it: KeyedMessage): string[] => [it.key, it.message],
};

export const rule: KeyedRule = () => [{ key: 'lost', message: 'order 7 is lost' }, 'too late'];
export const adapter: RegisterAdapter = () => ({ read: () => null, write: () => undefined });
export const options: Partial<SimulateOptions> = {
  strict: true,
  known: [{ invariant: 'finally/passes', key: 'lost' }],
  machine: { host_details: true },
  finally: () => ({ key: 'lost', message: 'order 7 is lost' }),
};

export async function program(): Promise<object> {
  const named: AgreementOptions = { id: 'mine/agreement' };
  const { id, kind } = agreement<{ decided: number }>((state) => [state.decided], named);
  return {
    ...(await earlier()),
    agreement: [id, kind],
    load: [isRemoved('first'), new NoEffect('refused').message],
  };
}
