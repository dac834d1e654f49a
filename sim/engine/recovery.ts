/** The one time that every check of progress allows programs once the faults are over. */
import type { World } from './world.ts';

/** More than the usual timeouts and leases of 30 and 60 s. */
export const RECOVERY_US = 90_000_000;

export const recoveryUs = ({ config }: World): number => config.recoveryUs ?? RECOVERY_US;
