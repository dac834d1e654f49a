/** Loads the user's module. */
import { erase, nodeName, type AnyProtocol, type NodeId } from '../engine/index.ts';
import { Coverage } from '../programs/node/index.ts';
import { compileClass, type ClassCode } from './code.ts';
import { mistake } from './errors.ts';
import { invariantsFor, type Checks } from './invariants.ts';
import { moduleOf, probe, type LoadedModule } from './probe.ts';
import { ClassProcess, type Exports } from './process.ts';
import { classProtocol } from './protocol.ts';
import { requestsOf, type SearchRequest } from './requests.ts';
import { stored } from './values.ts';
import { parserOf } from './well-formed.ts';

interface ClassRequest {
  /** The module's path as the scenario has it, and its absolute path. */
  readonly name: string;
  readonly path: string;
  readonly nodes: number;
  readonly options: object;
}

interface LoadedClass extends Checks {
  readonly protocol: AnyProtocol;
  readonly exported: Exports;
  readonly searchRequests: (options: object, nodes: readonly NodeId[]) => SearchRequest[];
  /** What a node observes at its start. A field may still be undefined. */
  readonly seen: Readonly<Record<string, unknown>>;
  /** Whether its files are still as they were when it was loaded. */
  isCurrent(): boolean;
}

export type LoadClass = (request: ClassRequest) => LoadedClass;

/** A property of `scenarios` opens the module again for each value. */
const compiled = new Map<string, LoadedModule & { readonly code: ClassCode }>();

/** Throws if the module does not compile, or a node does not start. */
export function loadClass({ name, path, nodes, options }: ClassRequest): LoadedClass {
  const key = `${name} ${path}`;
  let module = compiled.get(key);
  if (module?.code.isCurrent() !== true) {
    const code = compileClass(name, path);
    module = { code, ...moduleOf(code) };
    sharePackages(code, module.exported['sharedPackages']);
    compiled.set(key, module);
  }
  const { code, exported, process } = module;
  const probed = probe(
    code,
    nodes,
    stored({ ...(exported['defaultOptions'] as object), ...options }),
  );
  const coverage = new Coverage([code.instrumented]);
  const searchRequests: LoadedClass['searchRequests'] = (written, ids) => {
    const { searchRequests: list, defaultOptions } = exported;
    if (list === undefined) return [];
    coverage.collect();
    return requestsOf(code, list, { ...(defaultOptions as object), ...written }, ids);
  };
  const names = Array.from({ length: nodes }, (_, index) => nodeName(index));
  if (searchRequests(options, names).length > 0 && !probed.takesCommands) {
    throw mistake(code, 'searchRequests', 'it lists commands, so a node must return submit too');
  }
  const { signsOnlyWithHost, isWellFormed } = exported;
  if (signsOnlyWithHost !== undefined && typeof signsOnlyWithHost !== 'boolean') {
    throw mistake(code, 'signsOnlyWithHost', 'expected true or false');
  }
  const parser = isWellFormed === undefined ? undefined : parserOf(code, process, isWellFormed);
  const protocol = Object.assign(classProtocol(code, probed, signsOnlyWithHost), { parser });
  return {
    searchRequests,
    protocol: coverage.watch(erase(protocol)),
    exported,
    isCurrent: () => code.isCurrent(),
    seen: {
      ...Object.fromEntries(probed.emptyFields.map((name) => [name, undefined])),
      ...probed.seen,
    },
    ...invariantsFor(code, probed),
  };
}

function sharePackages(code: ClassCode, names: unknown): void {
  if (names === undefined) return;
  if (!Array.isArray(names) || !names.every((name) => typeof name === 'string')) {
    throw mistake(code, 'sharedPackages', "expected the names of packages, such as ['lodash']");
  }
  code.shared.keeper = new ClassProcess(code, 'packages', 1, () => {}).instance;
  for (const name of names) code.shared.packages.add(name);
}
