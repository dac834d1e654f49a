/** Starts nodes outside any run, to learn what the module exports and what a node observes. */
import { nodeName, type Plain } from '../engine/index.ts';
import type { Source } from '../programs/node/index.ts';
import { sourceWith, type ClassCode } from './code.ts';
import { CREATE, mistake } from './errors.ts';
import type { Signer } from './host.ts';
import { Inputs } from './inputs.ts';
import { placeholder } from './io-guard.ts';
import { ClassProcess, refuse, type Exports } from './process.ts';
import type { Input, Start } from './step.ts';
import { supervised, takeInput } from './supervise.ts';
import type { TimerChange } from './timers.ts';
import type { Fields } from './values.ts';

const MOST_NODES = 7;
/** An interval may run beside a top-level await that never ends. */
const MOST_TIMERS = 10_000;

/** For steps outside a run. */
export const idleSigner: Signer = { sign: () => ({ signer: 'n1', tag: 0 }), verify: () => true };

export interface Probed {
  readonly seen: Fields;
  /** The known fields that are undefined at the start. */
  readonly emptyFields: readonly string[];
  readonly takesCommands: boolean;
  readonly deduplicates: boolean;
  /** The files that a node has evaluated for its start, without those of shared packages. */
  readonly files: readonly Source[];
  readonly ignoredHook: string | undefined;
}

export interface LoadedModule {
  readonly exported: Exports;
  /** The process that has evaluated it. */
  readonly process: ClassProcess;
}

export function moduleOf(code: ClassCode): LoadedModule {
  const process = new ClassProcess(code, 'n1', 1, () => {});
  const exported = supervised(() => loadedIn(process));
  const { refusedAddOn: addOn } = process.instance.own;
  if (process.failure !== null && addOn !== undefined && !code.replaced.has(addOn)) {
    // A library imports its default storage, such as SQLite, even if it gets another.
    const unusable = placeholder(() => refuse(`the native add-on ${addOn}`, true));
    code.replaced.set(addOn, sourceWith(addOn, unusable));
    return moduleOf(code);
  }
  if (process.failure !== null) throw process.failure;
  if (exported === null) throw mistake(code, 'the module', 'its top-level await never ends');
  const create = exported['default'];
  if (typeof create === 'function' && !/^class\b/.test(String(create)))
    return { exported, process };
  throw mistake(code, CREATE, 'expected a function (host) => ({ receive, submit, observe })');
}

/** A top-level await may need timers, or work of the thread pool. Null if it does not end. */
function loadedIn(process: ClassProcess): Exports | null {
  const { instance } = process;
  let exported: Exports | null = null;
  process.run(0, 0, () => process.load((all) => (exported = all)));
  for (let count = 0; count < MOST_TIMERS && process.failure === null; count++) {
    const timer = exported === null ? instance.timers.take(Infinity) : null;
    if (timer === null) break;
    process.run(timer.at, timer.at, () => instance.fire(timer));
  }
  return exported;
}

export function probe(code: ClassCode, count: number, options: Plain): Probed {
  const nodes = Array.from({ length: count }, (_, index) => nodeName(index));
  const first = { kind: 'start', nodes, options, disk: null, incarnation: 0, seed: 1 } as const;
  code.heap.beginRun();
  // Nodes may start differently, and a short run would not notice one that hangs.
  const all = nodes
    .slice(0, MOST_NODES)
    .map((id) => supervised(() => probeOne(code, { ...first, id })));
  return all[0] as Probed;
}

function probeOne(code: ClassCode, start: Start): Probed {
  const inputs = new Inputs(code, start);
  const timers = new Map<string, TimerChange>();
  let input: Input = start;
  let now = 0;
  for (;;) {
    for (const output of takeInput({ inputs, input, wall: now, steady: now, signer: idleSigner })) {
      if (output.kind === 'timer') timers.set(`${output.name}/${output.key}`, output);
    }
    if (inputs.failure !== null) throw inputs.failure;
    const { node, seen, process } = inputs.live ?? {};
    if (node && seen && process) {
      const takesCommands = node.submit !== undefined;
      const deduplicates = node.deduplicates === true;
      const { files, ignoredHook } = process.instance.own;
      const emptyFields = inputs.live?.emptyFields ?? [];
      return {
        seen,
        emptyFields,
        takesCommands,
        deduplicates,
        files: [...files.keys()],
        ignoredHook,
      };
    }
    const armed = inputs.isWriting ? [] : [...timers.values()].filter(({ at }) => at !== null);
    const [next] = armed.toSorted((a, b) => Number(a.at) - Number(b.at));
    input = next ?? { kind: 'written' };
    now = next?.at ?? now;
  }
}
