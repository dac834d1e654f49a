/** Loads the user's module, and chooses the invariants that its observation allows. */
import { agreement, anyRaft, everyNode, type Decisions } from '../../../invariants/index.ts';
import { erase, type AnyProtocol, type Invariant, type WorldView } from '../../engine/index.ts';
import { compileClass, type ClassCode } from './code.ts';
import { mistake } from './errors.ts';
import { shapeOf } from './observation.ts';
import { exportsOf, probe } from './probe.ts';
import { ClassProcess, type Exports } from './process.ts';
import { classProtocol, type ClassState } from './protocol.ts';
import { stored, type Fields } from './values.ts';

export interface ClassRequest {
  /** The module's path as the scenario has it, and its absolute path. */
  readonly name: string;
  readonly path: string;
  readonly nodes: number;
  readonly options: object;
}

export interface LoadedClass {
  readonly protocol: AnyProtocol;
  readonly exported: Exports;
  readonly invariants: readonly Invariant[];
  readonly unpromised: readonly Invariant[];
}

export type LoadClass = (request: ClassRequest) => LoadedClass;

/** A property of `scenarios` opens the module again for each value. */
const compiled = new Map<string, { readonly code: ClassCode; readonly exported: Exports }>();

/** Throws if the module does not compile, or a node does not start. */
export function loadClass({ name, path, nodes, options }: ClassRequest): LoadedClass {
  const key = `${name} ${path}`;
  let module = compiled.get(key);
  if (module?.code.isCurrent() !== true) {
    const code = compileClass(name, path);
    module = { code, exported: exportsOf(code) };
    sharePackages(code, module.exported['sharedPackages']);
    compiled.set(key, module);
  }
  const { code, exported } = module;
  const probed = probe(code, nodes, stored({ ...(exported['defaultOptions'] ?? {}), ...options }));
  return { protocol: erase(classProtocol(code, probed)), exported, ...invariantsFor(probed.seen) };
}

function sharePackages(code: ClassCode, names: unknown): void {
  if (names === undefined) return;
  if (!Array.isArray(names) || !names.every((name) => typeof name === 'string')) {
    throw mistake(code, 'sharedPackages', "expected the names of packages, such as ['lodash']");
  }
  code.shared.keeper = new ClassProcess(code, 'packages', 1, () => {}).instance;
  for (const name of names) code.shared.packages.add(name);
}

function inputsAt({ nodes }: WorldView, node: number): ClassState['$inputs'] | undefined {
  return (nodes[node]?.state as ClassState | null | undefined)?.$inputs;
}

function invariantsFor(seen: Fields): Pick<LoadedClass, 'invariants' | 'unpromised'> {
  const shape = shapeOf(seen);
  const decisionsOf = (state: ClassState) => state['decisions'] as Decisions;
  const agreed = 'decisions' in seen ? [agreement(decisionsOf)] : [];
  if (shape === 'other') return { invariants: agreed, unpromised: [] };
  const { invariants, unpromised } = anyRaft(true, {
    ...everyNode,
    read: (world, node) => inputsAt(world, node)?.observation ?? null,
    isWriting: (world, node) => inputsAt(world, node)?.isWriting === true,
  });
  const applies = ({ id }: Invariant) => shape === 'raft' || id === 'raft/election-safety';
  return { invariants: [...invariants.filter(applies), ...agreed], unpromised };
}
