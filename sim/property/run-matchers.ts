/** Matchers for vitest: `expect(run).toHold()`, `expect(run).toViolate('raft/log-matching')`. */
import type { EndReason, Violation } from '../engine/index.ts';

/** A schedule, a generated scenario, a `ScenarioRun`, or a violation in an object of your own. */
interface Ended {
  readonly violation: Violation | null;
  /** How the run ended, where that is known: of a generated scenario it is in its `run`. */
  readonly reason?: EndReason;
  readonly run?: { readonly reason: EndReason };
  toString?(): string;
}

interface RunMatchers {
  /**
   * Nothing is violated, and `max_events` did not end the run; with an id: that invariant is not.
   */
  toHold(invariant?: string): void;
  /** Something is violated; with an id: that invariant is. */
  toViolate(invariant?: string): void;
}

// Versions of vitest differ in the parameters of their own interfaces; all of them have Chai's.
declare global {
  namespace Chai {
    interface Assertion extends RunMatchers {}
  }
}

/** For `expect.extend(runMatchers)`, once, in a setup file or at the top of a test. */
export const runMatchers = {
  toHold: (run: Ended, invariant?: string) => {
    const pass = !isViolated(run, invariant) && !isCutShort(run);
    return { pass, message: () => said(run, invariant ?? 'every invariant', 'hold') };
  },
  toViolate: (run: Ended, invariant?: string) => {
    const pass = isViolated(run, invariant);
    return { pass, message: () => said(run, invariant ?? 'an invariant', 'violate') };
  },
};

function isViolated({ violation }: Ended, invariant?: string): boolean {
  return violation !== null && (invariant === undefined || violation.invariant === invariant);
}

/** What has held so far may still break. */
function isCutShort({ violation, reason, run }: Ended): boolean {
  return violation === null && (reason ?? run?.reason) === 'events';
}

function said(run: Ended, what: string, verb: 'hold' | 'violate'): string {
  const asked = verb === 'hold' ? `${what} to hold` : `${what} to be violated`;
  const { violation } = run;
  if (isCutShort(run)) return `Expected ${asked}; the run was cut short by max_events before that.`;
  if (violation === null) return `Expected ${asked}, or not to; nothing is violated.`;
  const facts = violation.facts.map(({ text }) => `  ${text}`);
  const head = `Asked was ${asked}. ${violation.invariant} is violated: ${violation.message}`;
  // A schedule and a scenario tell their steps.
  const text = run.toString?.() ?? '';
  const steps = text.startsWith('[object') ? '' : text;
  return [head, ...facts, steps].filter((line) => line !== '').join('\n');
}
