/** What the parts of one run of reigns share. */
import type { Driver } from '../attack/driver.ts';
import type { Scope } from '../scope.ts';
import type { Cluster } from './cluster.ts';
import type { Style } from './odds.ts';

export interface Setting {
  readonly driver: Driver;
  readonly cluster: Cluster;
  readonly scope: Scope;
  readonly style: Style;
}
