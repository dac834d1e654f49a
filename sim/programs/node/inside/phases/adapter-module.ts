/** Loads an adapter module, and connects its process to the workload. */
import type * as Readline from 'node:readline';
import { running } from '../../runtime.ts';
import { evaluate, Loader } from '../loader.ts';
import type { Source } from '../running.ts';

export type Fields = Readonly<Record<string, unknown>>;
export type Method = (...given: unknown[]) => unknown;

export function onRequests(main: Source, handle: (line: string) => void): void {
  const { stdin } = running().own.process as unknown as NodeJS.Process;
  const readline = new Loader(main.place).require('node:readline') as typeof Readline;
  readline.createInterface({ input: stdin }).on('line', handle);
}

export function sendReply(line: string): void {
  // The mark tells a reply from what the module prints.
  running().world.pipe?.(`\n\0${line}\n`);
}

/** The function that the module exports, as the default or by this name. */
export async function loadAdapter(main: Source, name: string): Promise<Method> {
  const { files } = running().own;
  if (!files.has(main)) await evaluate(main, null);
  const exported = files.get(main)?.exports as Fields | undefined;
  const found = [exported, exported?.['default'], exported?.[name]].find(
    (one) => typeof one === 'function',
  );
  if (found !== undefined) return found as Method;
  throw new Mistake('expected a function as the default export, and no await at the top level');
}

/** Something that the adapter does wrong, whatever the system under test does. */
export class Mistake extends Error {}

export function describeError(error: unknown): { text: string; stack: string } {
  if (error instanceof Mistake) return { text: error.message, stack: '' };
  const { stack = '', cause } = Object(error) as Partial<Error>;
  const { message: reason } = Object(cause) as Partial<Error>;
  return { text: reason ? `${String(error)} (${reason})` : String(error), stack };
}
