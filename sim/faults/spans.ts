/**
 * How long each lasting fault is in force, so that faults which overlap keep their own ends. A span
 * is named after its effect, such as `paused n1`.
 */
import type { FaultAction, FaultSpan, World } from '../engine/index.ts';

/** The spans of an effect that are in force, oldest first. */
export function spansOf({ spans }: World, name: string): FaultSpan[] {
  return spans.filter((span) => span.name === name && !span.isOver);
}

/** Records a fault whose effect has a size, such as the jump of a clock. */
export function addSpan(world: World, name: string, fault: FaultAction, amount = 0): void {
  world.spans = [...world.spans, { name, amount, untilUs: endOf(world, fault), isOver: false }];
}

/** Like `addSpan`, for a rate or a delay. One without an end replaces the last such one. */
export function addSetting(world: World, name: string, fault: FaultAction, amount: number): void {
  if (endOf(world, fault) === Infinity)
    world.spans = world.spans.filter((span) => span.name !== name || span.untilUs < Infinity);
  addSpan(world, name, fault, amount);
}

/**
 * Records a fault whose effect is on or off. `wasOn` is the state before it. Returns whether the
 * fault needs an end of its own, which it does not if another one lasts at least as long.
 */
export function switchOn(
  world: World,
  name: string,
  fault: FaultAction,
  wasOn: boolean,
  amount = 0,
): boolean {
  if (!wasOn) dropSpans(world, name);
  const untilUs = endOf(world, fault);
  if (spansOf(world, name).some((span) => span.untilUs >= untilUs)) return false;
  addSpan(world, name, fault, amount);
  return true;
}

/**
 * Ends the span that is due, and returns those that go on. If none is due, the caller is no
 * scheduled end but a step such as `resume`, which ends them all.
 */
export function endSpan(world: World, name: string, amount?: number): FaultSpan[] {
  const due = world.spans.filter((span) => span.name === name && span.untilUs <= world.now);
  const ended = due.find((span) => span.amount === amount) ?? due[0];
  if (ended === undefined) dropSpans(world, name);
  else world.spans = world.spans.filter((span) => span !== ended);
  return spansOf(world, name);
}

/** The effect has ended early. A span stays until its scheduled end, which must end no other. */
export function dropSpans(world: World, name: string): void {
  if (!world.spans.some((span) => span.name === name)) return;
  world.spans = world.spans.flatMap((span) => {
    if (span.name !== name) return span;
    return span.untilUs === Infinity ? [] : { ...span, isOver: true };
  });
}

function endOf({ now }: World, { forUs }: FaultAction): number {
  return typeof forUs === 'number' ? now + forUs : Infinity;
}
