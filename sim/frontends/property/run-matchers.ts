/**
 * Vitest matchers for runs: `expect(run).toHold()`, `expect(run).toViolate('raft/log-matching')`.
 */
import { handlersDoNotThrow, type EndReason, type Violation } from '../../engine/index.ts';
import { GeneratedScenario } from './generated.ts';
import { blamedIn, runContextOf } from './holds.ts';
import { Schedule } from './schedule.ts';

type Verdicts = readonly { readonly id: string; readonly outcome: string }[];

/** A schedule, a generated scenario, a `ScenarioRun`, or any object with a `violation`. */
interface Ended {
  readonly violation: Violation | null;
  /** Why the run ended, if known. A generated scenario has it in `run`. */
  readonly reason?: EndReason;
  readonly verdicts?: Verdicts;
  readonly run?: { readonly reason: EndReason; readonly verdicts?: Verdicts };
  toString?(): string;
}

interface RunMatchers {
  /**
   * Asserts that no invariant (or the given one) is violated, and that `max_events` did not end the
   * run. It warns if the run did not test the given invariant.
   */
  toHold(invariant?: string): void;
  /** Asserts that some invariant (or the given one) is violated. */
  toViolate(invariant?: string): void;
}

// Extends Chai's interface, because the type parameters of Vitest's own differ between versions.
declare global {
  namespace Chai {
    interface Assertion extends RunMatchers {}
  }
}

/**
 * Matchers for a run. Register them once with `expect.extend(runMatchers)`, in a setup file or a
 * test file.
 */
export const runMatchers = {
  toHold: (value: Ended, invariant?: string) => {
    const failing = failingIn(value, invariant);
    const run = failing ?? value;
    const pass = failing === null && !isCutShort(run);
    // A fix may remove the occasion of a check: a program that never exits need not come back.
    if (pass) warnIfUntested(run, invariant);
    return {
      pass,
      message: () => {
        const message = failureMessage(run, `${invariant ?? 'every invariant'} ${to(pass)} hold`);
        if (failing !== null && isOwn(failing)) runContextOf(failing).matcherMessage = message;
        return message;
      },
    };
  },
  toViolate: (value: Ended, invariant?: string) => {
    if (isOwn(value)) runContextOf(value).use.hasReadViolation = true;
    const run = failingIn(value, invariant) ?? value;
    const pass = isViolated(run, invariant);
    if (!pass) warnIfUntested(run, invariant);
    return {
      pass,
      message: () => failureMessage(run, `${invariant ?? 'an invariant'} ${to(pass)} be violated`),
    };
  },
};

function isOwn(run: Ended): run is Schedule | GeneratedScenario {
  return run instanceof Schedule || run instanceof GeneratedScenario;
}

/** The run for which the invariant does not hold. Only our own values can go on past others. */
function failingIn(value: Ended, invariant?: string): Ended | null {
  if (isOwn(value)) return value.holds(invariant) ? null : blamedIn(value);
  return isViolated(value, invariant) && value.violation?.isKnown !== true ? value : null;
}

function isViolated({ violation }: Ended, invariant?: string): boolean {
  return violation !== null && (invariant === undefined || violation.invariant === invariant);
}

function warnIfUntested(run: Ended, invariant?: string): void {
  if (invariant === undefined || !isUntested(run, invariant)) return;
  console.warn(`warning: ${invariant} is not violated, but the run did not test it`);
}

function isUntested(value: Ended, invariant: string): boolean {
  const { verdicts, run, violation } = value;
  // `holds` has gone on past this violation, so the verdicts are those of a shorter run.
  if (violation !== null && isOwn(value)) return false;
  const all = verdicts ?? run?.verdicts ?? [];
  const verdict = all.find(({ id }) => id === invariant);
  if (verdict !== undefined) return verdict.outcome === 'unknown';
  // `holds` itself tells of an id that is misspelt or not checked.
  return !isOwn(value) && all.length > 0 && invariant !== handlersDoNotThrow.id;
}

/**
 * A run that hit `max_events` proves nothing: an invariant could still have been violated later.
 */
function isCutShort({ violation, reason, run }: Ended): boolean {
  return violation === null && (reason ?? run?.reason) === 'events';
}

/** Vitest shows the message of a passing matcher only under `.not`. */
const to = (pass: boolean): string => (pass ? 'not to' : 'to');

function failureMessage(run: Ended, asked: string): string {
  const { violation } = run;
  if (isCutShort(run)) return `Expected ${asked}, but the run was cut short by max_events.`;
  if (violation === null) return `Expected ${asked}, but no invariant is violated.`;
  const facts = violation.facts.map(({ text }) => `  ${text}`);
  const head = `Expected ${asked}, but ${violation.invariant} is violated: ${violation.message}`;
  // A schedule prints its steps, and a scenario prints its YAML.
  const text = run.toString?.() ?? '';
  const steps = text.startsWith('[object') ? '' : text;
  return [head, ...facts, steps].filter((line) => line !== '').join('\n');
}
