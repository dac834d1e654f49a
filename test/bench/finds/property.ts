/** The guide's property, which makes each value only on demand. */
import * as fc from 'fast-check';
import { World } from 'schism/engine';
import { schedules, subject, type Schedule, type Subject } from 'schism/property';
import type { Verdict } from '../../../sim/pipeline/index.ts';
import type { Job, Runs, Tally } from './job.ts';

export function searcherOf({ subjects, values }: Job, tally: Tally): (seed: number) => Runs[] {
  // The events of a worker would not be counted.
  process.env['SCHISM_PROPERTY_JOBS'] = '1';
  countEvents(tally);
  const clusters = subjects.map((keys) => subject(keys));
  return (seed) => clusters.map((cluster) => runsOf(cluster, { seed, numRuns: values }, tally));
}

/** A value shows only its own run, so this counts the events of every world in the engine. */
function countEvents(tally: Tally): void {
  const prototype = World.prototype as { perform: (this: World, event: unknown) => unknown };
  const { perform } = prototype;
  prototype.perform = function (event) {
    tally.work++;
    return perform.call(this, event);
  };
}

interface Value {
  readonly run: Schedule;
  /** Lets the predicate return. */
  readonly resume: () => void;
}

/** After a violation the predicate never returns, so nothing is shrunk or saved. */
async function* runsOf(
  cluster: Subject,
  parameters: fc.Parameters<[Schedule]>,
  tally: Tally,
): Runs {
  let next = Promise.withResolvers<Value>();
  const property = fc.asyncProperty(
    schedules(cluster),
    (run) => new Promise<void>((resume) => next.resolve({ run, resume })),
  );
  const ended = fc.assert(property, parameters).then(() => null);
  try {
    for (;;) {
      const value = await Promise.race([next.promise, ended]);
      if (value === null) return;
      next = Promise.withResolvers();
      yield value.run.holds() ? null : (value.run.violation?.invariant ?? null);
      value.resume();
    }
  } catch (error) {
    const { message, verdict } = error as Error & { verdict?: Verdict };
    // Schism may add runs after the last value, and reports one that fails.
    const [, violated] = /✗ (\S+)/.exec(message) ?? [];
    if (verdict !== undefined)
      tally.inconclusive ??= verdict.reasons.map(({ code }) => code).join();
    else if (violated !== undefined) yield violated;
    else throw error;
  }
}
