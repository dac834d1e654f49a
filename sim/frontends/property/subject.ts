/** The public `subject`. Unlike that of `sim/load`, it can load a class. */
import { subject as open, type ProtocolModule, type Subject } from '../../load/run/index.ts';
import { loadClass } from '../../classes/index.ts';
import { cutTextWarnings } from '../../scenario/index.ts';
import { warn } from './evidence.ts';

/**
 * Creates a scenario for tests from an object or from YAML text. For your own code, set `protocol`
 * to the path of its module, relative to the working directory so that a replay finds it. A class
 * or a WebAssembly module needs only that path. For a protocol or a `state_machine`, also pass its
 * exports as `module`: `import * as lock from './lock.ts'`. Throws an Error with all problems.
 */
export function subject(source: Parameters<typeof open>[0], module?: ProtocolModule): Subject {
  const opened = open(source, module, loadClass);
  if (typeof source === 'string')
    for (const text of cutTextWarnings(source, opened.file)) warn(text);
  return opened;
}
