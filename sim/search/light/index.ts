/** The light world: the adversary plans in it, and the engine confirms what it finds. */
export { confirm } from './confirm.ts';
export { hasLightWorld, Origin } from './origin.ts';
export { pendingIn } from './pending.ts';
export type { Envelope, Plan, Timer } from './plan.ts';
export { LightWorld } from './world.ts';
