/** Combines several directors into one. */
import { mix, type Director, type World } from '../engine/index.ts';

/**
 * Calls each director in turn. `pending` is their sum, so it may count a fault twice, but it is
 * zero exactly when all of them are.
 */
export function combine(...directors: readonly Director[]): Director {
  return {
    beforeStart(world: World) {
      for (const director of directors) director.beforeStart?.(world);
    },
    begin(world: World) {
      for (const director of directors) director.begin(world);
    },
    afterEvent(world: World, actor: number) {
      for (const director of directors) director.afterEvent(world, actor);
    },
    get pending() {
      let sum = 0;
      for (const director of directors) sum += director.pending;
      return sum;
    },
    get lasting() {
      let sum = 0;
      for (const director of directors) sum += director.lasting ?? 0;
      return sum;
    },
    hash() {
      let h = directors.length;
      for (const director of directors) h = mix(h, director.hash());
      return h;
    },
    fork: () => combine(...directors.map((director) => director.fork())),
  };
}
