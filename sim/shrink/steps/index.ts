/** The shrinker: reduces a failing run to the few events that matter. */
export { withRequestNumber } from './note.ts';
export { resolvedFault } from './passes/world.ts';
export { shrunkEdits, shrunkScenario } from './scenario.ts';
export { requestsInFlight, scheduleOf } from './schedule.ts';
export { BUDGET_BY_EVENTS, shrink, shrinkSteps } from './shrink.ts';
export type { ShrinkRequest, Shrunk } from './shrink.ts';
export { storyOf, storyText } from './story.ts';
export { applyVariant, variantOf, worldsOf } from './variant.ts';
export type { MakeWorld, Variant } from './variant.ts';
export { isSameKind } from './violation.ts';
