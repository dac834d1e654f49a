/** The warning before the first run about imports that cannot run in a simulation. */
import { PROGRAMS } from '../scenario/index.ts';
import type { Subject } from './subject.ts';

/** Null: there are none. An import alone stops nothing, because the program may never use it. */
export function obstacleWarning({ catalogue }: Subject): string | null {
  const obstacles = catalogue.protocols.get(PROGRAMS)?.obstacles ?? [];
  if (obstacles.length === 0) return null;
  return ['A run that uses one of these imports is inconclusive:', ...obstacles].join('\n  ');
}
