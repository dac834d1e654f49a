/** A failure in the form that the shrink by steps takes. */
import { playCheck, seemsStalled } from '../progress/index.ts';
import type { FaultAction, World } from '../engine/index.ts';
import { permits, type Fault } from '../faults/index.ts';
import { nodeKindOf, PROGRAMS, searchedModelOf } from '../scenario/index.ts';
import {
  variantOf,
  type MakeWorld,
  type ShrinkRequest,
  type Variant,
} from '../shrink/steps/index.ts';
import { startupOf, variantWorld, type Failure } from '../play/index.ts';

/** A check of a class that has no answer after this many commands has seldom one at its end. */
const SHORT_CHECKS = [5, 7];

/** Builds the shrink request for a failure. Callers add progress and interruption. */
export function shrinkRequestOf(failure: Failure): ShrinkRequest {
  const { subject, seed, steps, violation, atEnd, check, isPunctual = false } = failure;
  const { world } = subject.prepare(seed);
  const model = searchedModelOf(subject.scenario);
  // The scenario's own faults need not be in its model.
  const own = new Set(steps.map(({ fault }) => JSON.stringify([fault?.kind, fault?.['nodes']])));
  const allows = (fault: FaultAction) =>
    permits(model ?? {}, fault as Fault) || own.has(JSON.stringify([fault.kind, fault['nodes']]));
  const isAsynchronous = model === null && !isPunctual;
  const mayDuplicate =
    isAsynchronous || model?.duplicate !== undefined || world.network.duplicatePpm > 0;
  // Programs name their nodes, and so do the actions that end the faults.
  const keepsNodes = subject.scenario.protocol === PROGRAMS || check !== undefined;
  const isPossible = ({ nodes, weather }: Variant) =>
    (!keepsNodes || nodes === world.nodes) && (weather !== 'doubled' || mayDuplicate);
  const makeWorld: MakeWorld = (variant, observer) =>
    isPossible(variant)
      ? variantWorld(subject, variant, seed, violation, observer, isPunctual)
      : null;
  return {
    makeWorld,
    variant: failure.variant ?? variantOf(world),
    steps: steps.slice(startupOf(subject, seed).length),
    violation,
    shownBy: nodeKindOf(subject).shownBy,
    ...(model && { allows }),
    ...(atEnd ? { settle: (ended: World) => ended.finish() } : {}),
    ...(check && {
      mustSettle: true,
      settle: (ended: World) => playCheck(ended, check),
    }),
    ...(check?.demand === 'commands' && {
      shortWaits: SHORT_CHECKS.map(
        (commands) => (ended: World) => seemsStalled(ended, check, violation.key, commands),
      ),
    }),
  };
}
