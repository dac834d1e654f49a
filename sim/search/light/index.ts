/** The light world: strategies plan in it, and the engine confirms what they find. */
export { confirm } from './confirm.ts';
export { hasLightWorld, Origin } from './origin.ts';
export type { Envelope, Plan, Timer } from './plan.ts';
export { LightWorld } from './world.ts';
export { walks } from './walks.ts';
