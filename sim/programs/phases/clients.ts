/** Turns a module that exports a client function into a program. */
import type { CompiledProgram, Shared } from '../../node/index.ts';

export function asClient(ready: CompiledProgram): CompiledProgram {
  const { main } = (ready.shared as Shared).sources;
  return { ...ready, program: () => ready.realm.inside.runClient(main) };
}
