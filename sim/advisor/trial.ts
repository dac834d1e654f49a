/** A failure scenario's description, and how to simulate it. */
import type { ScenarioInput } from '../scenario/index.ts';

/** A fault in scenario syntax, without its timing. */
export type Fault = Omit<NonNullable<ScenarioInput['faults']>[number], 'at' | 'when' | 'for'>;

/**
 * The faults to inject, and the predicted effect (`promise`, whose values appear in `--json`).
 * - `goes on`: clients are served while the fault lasts.
 * - `stops`: no client is served during the fault, and service resumes afterwards.
 * - `comes back`: service may be partial during the fault, and is complete afterwards.
 */
export interface Trial {
  /** Empty if the clients' workload alone produces the scenario. */
  readonly faults: readonly Fault[];
  readonly promise: 'goes on' | 'stops' | 'comes back';
  /**
   * Enables Byzantine nodes. Off by default, whatever the context says, to test one fault at a
   * time.
   */
  readonly lies?: boolean;
}

export interface FailureScenario {
  readonly scenario: string;
  readonly behavior: string;
  readonly recovery: string;
  readonly trial: Trial;
}

/** Shorthand for a trial. */
export function trialOf(promise: Trial['promise'], ...faults: readonly Fault[]): Trial {
  return { faults, promise };
}

/** n1, n2, … */
export function firstNodes(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`);
}
