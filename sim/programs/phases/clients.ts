/** Turns a module that exports a client function into a program. */
import type { Ready } from '../host.ts';
import type { Shared } from '../inside/running.ts';

export function asClient(ready: Ready): Ready {
  const { main } = (ready.shared as Shared).sources;
  return { ...ready, program: () => ready.realm.inside.runClient(main) };
}
