/** What has happened in a light world, in a form that the engine can perform again. */
import type { AnyMessage, PendingEvent } from '../../engine/index.ts';
import type { RequestFault } from '../../faults/index.ts';

export type ScriptedCommand = RequestFault['command'];

/** A message in flight. One from a Byzantine node may say anything. */
export interface Envelope {
  readonly kind: 'message';
  readonly from: number;
  readonly to: number;
  readonly message: AnyMessage;
  /** Its delivery moves the clock to at least this time, in microseconds. */
  readonly at: number;
  /** The index of the event that sent it. */
  readonly cause: number;
}

export interface Timer {
  readonly kind: 'timer';
  readonly node: number;
  readonly name: string;
  readonly key: string;
  /** Its deadline, in microseconds. */
  readonly at: number;
  /** The index of the event that set it. */
  readonly cause: number;
  /** Monitors read this, as they do in the engine, which also keeps cancelled timers. */
  readonly armed: true;
}

export type PlanStep =
  | Envelope
  | Timer
  | { readonly kind: 'client'; readonly event: PendingEvent }
  | { readonly kind: 'request'; readonly node: number; readonly command: ScriptedCommand }
  | { readonly kind: 'crash' | 'restart'; readonly node: number };

/** The latest step comes first, so that forks share the earlier ones. */
export type Plan = { readonly step: PlanStep; readonly before: Plan } | null;

export function stepsOf(plan: Plan): PlanStep[] {
  const steps: PlanStep[] = [];
  for (let rest = plan; rest !== null; rest = rest.before) steps.push(rest.step);
  return steps.toReversed();
}
