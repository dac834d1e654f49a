/** Turns a module that exports a client function into a program. */
import { resolve } from 'node:path';
import type { CompiledProgram, Shared } from '../../node/index.ts';
import type { NodeSpec } from '../protocol.ts';

export function asClient(ready: CompiledProgram): CompiledProgram {
  const { main } = (ready.shared as Shared).sources;
  return { ...ready, program: () => ready.realm.inside.runClient(main) };
}

/** The client's module, and the files of the project that it imports. */
export function clientFilesOf(
  { folder, client }: { readonly folder: string; readonly client?: string | undefined },
  specs: readonly NodeSpec[],
): string[] {
  const [program] = specs.find(({ role }) => role?.ready === 'client')?.versions ?? [];
  if (client === undefined || program === undefined) return [];
  return [resolve(folder, client), ...(program.shared?.sources.observingFiles ?? [])];
}
