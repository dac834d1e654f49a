/** Turns a module that exports a client function into a program. */
import type { CompiledProgram } from '../host.ts';
import type { Shared } from '../inside/running.ts';

export function asClient(ready: CompiledProgram): CompiledProgram {
  const { main } = (ready.shared as Shared).sources;
  return { ...ready, program: () => ready.realm.inside.runClient(main) };
}
