/** The times that the checks of progress share. */
import { recoveryUs, type World } from '../../../engine/index.ts';

export { RECOVERY_US, recoveryUs } from '../../../engine/index.ts';

/** A search extends a run if a call has been open for this long at its end. */
export const SLOW_US = 1_000_000;

/** Clients ask at intervals, so a failure this late in the recovery time stands for its end. */
export const lateUs = (world: World): number => (recoveryUs(world) * 65) / 90;
