/** The one time that every check of progress allows once the faults are over. */
import type { World } from '../../../engine/index.ts';

/** More than the usual timeouts and leases of 30 and 60 s. */
export const RECOVERY_US = 90_000_000;
/** A search extends a run if a call has been open for this long at its end. */
export const SLOW_US = 1_000_000;

export const recoveryUs = ({ config }: World): number => config.recoveryUs ?? RECOVERY_US;

/** Clients ask at intervals, so a failure this late in the recovery time stands for its end. */
export const lateUs = (world: World): number => (recoveryUs(world) * 65) / 90;
