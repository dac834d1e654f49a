/** The table of the nodes to which each fault applies. */
import { faultKinds, mayHave, targetOf, writableKinds } from '../../sim/faults/index.ts';
import type { Fault, FaultedNodes, Target } from '../../sim/faults/index.ts';
import { diskProblems } from '../../sim/faults/kinds/disks.ts';
import { table } from './markdown.ts';

const TYPES: Readonly<Record<FaultedNodes['type'], string>> = {
  protocol: 'protocol',
  class: 'class',
  compiled: 'WebAssembly',
  programs: 'programs',
  maelstrom: 'Maelstrom',
};

/** They end a fault. */
const ENDS = new Set(['restart', 'resume']);

export function faultTargets(): string {
  const faults = writableKinds
    .filter((kind) => faultKinds[kind].family !== null && !ENDS.has(kind))
    .flatMap((kind): [string, Fault][] =>
      kind === 'disk'
        ? diskProblems.map((problem) => [`\`disk\`: \`${problem}\``, { kind, problem, nodes: [] }])
        : [[`\`${kind}\``, { kind } as Fault]],
    );
  const byTarget = new Map<Target, string[]>();
  for (const [name, fault] of faults)
    byTarget.set(targetOf(fault), [...(byTarget.get(targetOf(fault)) ?? []), name]);
  const types = Object.keys(TYPES) as FaultedNodes['type'][];
  const rows = [...byTarget].map(([target, names]) => [
    names.join(', '),
    ...types.map((type) => cell(type, target)),
    target.needs,
  ]);
  const intro =
    'A fault counts only if it finds what it needs. In a fault model, `clock`, `clock-bump` and ' +
    '`clock-strobe` are `clock-step`, and `disk` is `slow`, `full` and `failing`.';
  return `${intro}\n\n${table(['fault', ...Object.values(TYPES), 'it needs'], rows)}`;
}

function cell(type: FaultedNodes['type'], target: Target): string {
  if (!mayHave({ type, isFifo: false }, target)) return 'no';
  // Maelstrom's network has no such links.
  return type === 'maelstrom' || mayHave({ type, isFifo: true }, target) ? 'yes' : 'without `fifo`';
}
