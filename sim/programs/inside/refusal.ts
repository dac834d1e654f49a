/** What the simulation cannot do is printed, too: packages catch errors and keep them secret. */
import { running } from '../turn.ts';

/** Prints a sentence once in each life. */
export function advise(sentence: string): void {
  const { own, world } = running();
  if (own.modules.has(sentence)) return;
  own.modules.set(sentence, true);
  world.print('stderr', sentence);
}

export function refusal(sentence: string): Error {
  // While they load, packages try what they can do without: a native add-on, for one.
  if (!running().own.isLoadingPackage) advise(sentence);
  return quietRefusal(sentence);
}

/** The run is inconclusive, unless a package that is loading catches this error. */
export function quietRefusal(sentence: string): Error {
  const { own } = running();
  own.refused = sentence;
  if (!own.isLoadingPackage) own.refusedInUse ??= sentence;
  return new Error(sentence);
}
