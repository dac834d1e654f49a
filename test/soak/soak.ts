/** A long check, cut into numbered parts that threads can share. */
import { isEventual, run, type World } from '../../sim/engine/index.ts';

export interface Soak {
  /** What the amount counts. */
  readonly what: string;
  /** The default amount. */
  readonly amount: number;
  /** Infinity means that parts run until their work adds up to the amount. */
  parts(amount: number): number;
  /** The result must not depend on the thread or on earlier parts. */
  run(index: number, amount: number): Part | Promise<Part>;
}

export interface Part {
  /** Its share of the amount. */
  readonly done: number;
  readonly alarms?: readonly string[];
  /** The alarm is a missed bound on liveness, which unlucky timeouts can cause too. */
  readonly mayBeLuck?: boolean;
  /** Printed as sums over the parts. */
  readonly counts?: Readonly<Record<string, number>>;
  /** What is in use after it, such as memory. Printed with the progress. */
  readonly level?: string;
}

/** One run as a part that counts events. */
export function judgedRun(world: World, untilUs: number): Part {
  const { violation } = run(world, { untilUs, maxEvents: 1_000_000 });
  const done = world.counters.events;
  if (violation === null) return { done };
  const facts = violation.facts.map(({ text }) => `\n  ${text}`).join('');
  const mayBeLuck = world.config.invariants.some(
    (one) => one.id === violation.invariant && isEventual(one),
  );
  return { done, mayBeLuck, alarms: [`${violation.invariant}: ${violation.message}${facts}`] };
}

/** Runs the first parts of a soak, for tests. */
export async function alarmsOf(soak: Soak, amount: number): Promise<string[]> {
  const all: string[] = [];
  for (let index = 0, total = 0; total < amount; index++) {
    const { done, alarms = [] } = await soak.run(index, amount);
    all.push(...alarms.map((alarm) => `part ${index}: ${alarm}`));
    total += done;
  }
  return all;
}
