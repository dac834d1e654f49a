/** What the simulation cannot do is printed, too: packages catch errors and keep them secret. */
import { running } from '../runtime.ts';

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
  own.refusals++;
  if (!own.isLoadingPackage) own.refusedInUse ??= sentence;
  return new Error(sentence);
}

/** Members that throw a refusal with their name. They can be extended as classes. */
export function refusing(owner: string, names: string, reason: string): Record<string, unknown> {
  const refuse = (name: string) =>
    function () {
      throw refusal(`${owner}.${name} is not simulated: ${reason}`);
    };
  return Object.fromEntries(names.split(' ').map((name) => [name, refuse(name)]));
}

/** Refuses the first of these options that is set. */
export function refuseOptions(
  owner: string,
  options: unknown,
  names: string,
  reason: string,
): void {
  for (const name of names.split(' ')) {
    const value = (options as Record<string, unknown> | null | undefined)?.[name];
    if (value === undefined || value === null || value === false) continue;
    throw refusal(`the option ${name} of ${owner} is not simulated: ${reason}`);
  }
}
