/** The light world: strategies plan in it, and the engine confirms what they find. */
export { confirm, performPlan } from './confirm.ts';
export { hasLightWorld, Origin } from './origin.ts';
export type { Envelope, Plan, Timer } from './plan.ts';
export { tryOnCopy } from './trial.ts';
export { LightWorld, type Hooks } from './world.ts';
