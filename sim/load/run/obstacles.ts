/** The warning before the first run about imports that cannot run in a simulation. */
import { PROGRAMS } from '../../scenario/index.ts';
import type { Subject } from './subject.ts';

/** Null if there are none. This is only a warning, because the program may never use them. */
export function obstacleWarning({ catalogue }: Subject): string | null {
  const obstacles = catalogue.protocols.get(PROGRAMS)?.obstacles ?? [];
  if (obstacles.length === 0) return null;
  return ['A run that uses one of these imports is inconclusive:', ...obstacles].join('\n  ');
}
