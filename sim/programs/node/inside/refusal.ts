/**
 * Errors for features that are not simulated. They are also printed, since packages swallow errors.
 */
import { running } from '../runtime.ts';

/** Prints a message at most once per process. */
export function advise(sentence: string): void {
  const { own, world } = running();
  if (own.modules.has(sentence)) return;
  own.modules.set(sentence, true);
  world.print('stderr', sentence);
}

export function refusal(sentence: string): Error {
  // Stay quiet while a package loads: it may only be probing for a feature, such as an add-on.
  if (!running().own.isLoadingPackage) advise(sentence);
  return quietRefusal(sentence);
}

/** Makes the run inconclusive, unless a package catches this error while it loads. */
export function quietRefusal(sentence: string): Error {
  const { own } = running();
  own.refused = sentence;
  own.refusals++;
  if (!own.isLoadingPackage) own.refusedInUse ??= sentence;
  return new Error(sentence);
}

/**
 * Creates functions that throw "not simulated" with their name. They can be extended as classes.
 */
export function refusing(owner: string, names: string, reason: string): Record<string, unknown> {
  const refuse = (name: string) =>
    function () {
      throw refusal(`${owner}.${name} is not simulated: ${reason}`);
    };
  return Object.fromEntries(names.split(' ').map((name) => [name, refuse(name)]));
}

/** Throws "not simulated" for the first of these options that is set. */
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
