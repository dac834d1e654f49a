/** Dispatches changes to checkers, for a monitor that serves several invariants. */
import type { Finding } from '../sim/engine/index.ts';

type Method<About extends unknown[]> = (...about: About) => Finding | null;

/** The checkers that have a given method. Forks of a monitor share this list. */
export type Hook<About extends unknown[]> = readonly {
  readonly id: string;
  readonly place: number;
  readonly method: Method<About>;
}[];

type AboutOf<Member> = Member extends (...about: infer About) => unknown ? About : never;

export type Hooks<Checker, Name extends keyof Checker> = {
  readonly [One in Name]-?: Hook<AboutOf<Checker[One]>>;
};

/**
 * Looks up the methods once. By name, on objects of many shapes, a lookup costs more than a call.
 */
export function hooksOf<Checker, Name extends keyof Checker>(
  invariants: readonly { readonly id: string }[],
  checkers: readonly Checker[],
  names: readonly Name[],
): Hooks<Checker, Name> {
  const hooks = names.map((name) => {
    const all = invariants.map(({ id }, place) => ({ id, place, method: checkers[place]?.[name] }));
    return [name, all.filter(({ method }) => method !== undefined)];
  });
  return Object.fromEntries(hooks) as Hooks<Checker, Name>;
}

/** The first finding, in the order of the invariants. */
export function ask<About extends unknown[]>(
  hook: Hook<About>,
  checkers: readonly object[],
  ...about: NoInfer<About>
): Finding | null {
  for (let i = 0; i < hook.length; i++) {
    const { id, place, method } = hook[i] as Hook<About>[number];
    const finding = Reflect.apply(method, checkers[place], about);
    if (finding !== null) return { ...finding, invariant: id };
  }
  return null;
}
