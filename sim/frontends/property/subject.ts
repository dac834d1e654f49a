/** The public `subject`. Unlike that of `sim/load`, it can load a class. */
import { resolve } from 'node:path';
import { catalogue } from '../../load/registry/index.ts';
import { draftOf, subject as open, subjectOf } from '../../load/run/index.ts';
import type { ProtocolModule, Subject, SubjectSource } from '../../load/run/index.ts';
import { loadClass, type LoadClass } from '../../classes/index.ts';
import { cutTextWarnings, ruleModulesOf } from '../../scenario/index.ts';
import { warn } from './evidence.ts';

const loadable = new WeakMap<Subject, () => boolean>();

/**
 * Creates a scenario for tests from an object or from YAML text. For your own code, set `protocol`
 * to the path of its module, relative to the working directory so that a replay finds it. A class
 * or a WebAssembly module needs only that path. For a protocol or a `state_machine`, also pass its
 * exports as `module`: `import * as lock from './lock.ts'`. Throws an Error with all problems.
 */
export function subject(source: Parameters<typeof open>[0], module?: ProtocolModule): Subject {
  let isSameClass: (() => boolean) | undefined;
  const load: LoadClass = (request) => {
    const loaded = loadClass(request);
    isSameClass = () => resolve(request.name) === request.path && loaded.isCurrent();
    return loaded;
  };
  const opened = open(source, module, load);
  if (module === undefined && ruleModulesOf(draftOf(opened)).length === 0) {
    loadable.set(
      opened,
      () => isSameClass?.() ?? catalogue.protocols.has(opened.scenario.protocol),
    );
  }
  if (typeof source === 'string')
    for (const text of cutTextWarnings(source, opened.file)) warn(text);
  return opened;
}

/**
 * Whether another thread gets the same code from the subject's text. That is so for a built-in
 * protocol, and for a class, which Schism evaluates apart from the test. A module or a rule shares
 * this thread with the test, which may have mocked it or set its variables.
 */
export function isSameInWorkers(written: Subject): boolean {
  return loadable.get(written)?.() ?? false;
}

/** It loads a class as `subject` does, which also takes an absolute path. */
export function subjectInWorker({ text, file }: SubjectSource): Subject {
  return subjectOf(text, file, open(text, undefined, loadClass).catalogue);
}
