/** Finds the driver without importing it, which would put the programs' runtime in the viewer. */
import type { World } from '../../engine/index.ts';
import type { ReplicasDriver } from './driver.ts';

/** Null in a run without replicas, such as the setup. */
export function replicasDriverOf({ driver }: World): ReplicasDriver | null {
  return driver !== undefined && 'journal' in driver ? (driver as ReplicasDriver) : null;
}
