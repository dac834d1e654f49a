/**
 * Jest runs a test and its ES imports in a `vm` context with its own globals. The simulator patches
 * Node's real modules and globals, so it has to run in Node's main context.
 */
import { runInThisContext } from 'node:vm';

/** `node:vm` belongs to the main context, so it evaluates there. Jest replaces `process`. */
const main = runInThisContext('({ Object, process })') as {
  Object: unknown;
  process: NodeJS.Process;
};

/** Returns `own`. In a sandbox, it loads the built module `file` in the main context instead. */
export function inMainRealm<Module>(file: string, own: Module): Module {
  if (main.Object === Object) return own;
  return main.process.getBuiltinModule('module').createRequire(import.meta.url)(file) as Module;
}
