/** What a run has drawn for `vary`, in one line for each program. */
import type { World } from '../../engine/index.ts';
import { programStates, settingsOf } from '../cluster/index.ts';

export function settingsTexts(world: World): string[] {
  const texts = programStates(world).flatMap(({ program, life }) => {
    const pairs = Object.entries(settingsOf(life, world.config.seed)).map((one) => one.join('='));
    return pairs.length === 0 ? [] : [`${program} runs with ${pairs.join(' ')}`];
  });
  return [...new Set(texts)];
}
