/** Counts the faults of a run: which were injected, and which of those have hit something. */
import { addFact, runFact, type FaultAction, type Tally, type World } from '../engine/index.ts';
import { familyOf, isArming, mayHave, outcomesOfFaults, rowOf, targetOf } from '../faults/index.ts';
import type { Fault, FaultedNodes } from '../faults/index.ts';
import {
  classKind,
  faultOf,
  nodeKindOf,
  faultSubjectOf,
  type WithNodes,
} from '../scenario/index.ts';
import { endsDrift } from './injected.ts';

const LIES = new Set(['byzantine', 'lie', 'amnesia', 'twin']);

export function tallyFaults(of: WithNodes, world: World, tally: Tally): void {
  const { faults: entries } = of.scenario;
  const isClass = nodeKindOf(of) === classKind;
  if (isClass) addFact(tally, 'of-class');
  const subject = faultSubjectOf(of.scenario, isClass);
  const injected: FaultAction[] = [];
  for (const { action, result, isProlonging } of outcomesOfFaults(world)) {
    if (result === 'missed' && familyOf(action.kind) !== null) {
      if (isProlonging === true) injected.push(action);
      else if (entries.length > 0) addFact(tally, runFact('missed', action.kind));
      continue;
    }
    injected.push(action);
    if (isArming(action) || endsDrift(action)) continue;
    addFact(tally, runFact('fault', action.kind));
    tallyEffect(action as Fault, result !== 'idle', subject, tally);
  }
  const hasByzantineNodes = world.correctNodes.length < world.nodes.length;
  if (hasByzantineNodes && injected.some(({ kind }) => LIES.has(kind))) addFact(tally, 'lied');
  tallyEntries(entries.map(faultOf), injected, tally);
}

/** A fault without this fact, such as a crash, has hit something by being injected. */
function tallyEffect(fault: Fault, hasHit: boolean, subject: FaultedNodes, tally: Tally): void {
  const { kind } = fault;
  const row = rowOf(kind);
  if (row === undefined) return;
  const target = targetOf(fault);
  const isElsewhere = target.isIdleElsewhere === true && !mayHave(subject, target);
  if (row.awaits === undefined && !isElsewhere) return;
  const problem = kind === 'disk' ? fault.problem : '';
  addFact(tally, runFact('fault-effect', { kind, problem, hasHit: hasHit && !isElsewhere }));
}

/** Two equal entries of the timeline need two injected faults. */
function tallyEntries(entries: readonly Fault[], injected: FaultAction[], tally: Tally): void {
  const kinds = new Set<string>(entries.map(({ kind }) => kind));
  const left = new Map<string, number>();
  for (const action of injected) {
    if (!kinds.has(action.kind)) continue;
    const text = textOf(action);
    left.set(text, (left.get(text) ?? 0) + 1);
  }
  entries.forEach((entry, i) => {
    const text = textOf(entry);
    const count = left.get(text) ?? 0;
    if (count === 0) return;
    left.set(text, count - 1);
    addFact(tally, runFact('entry', i));
  });
}

/** Equal for an entry and its fault. The timeline adds `forUs`, and may shorten a grace period. */
function textOf(fault: object): string {
  const fields = Object.entries({ ...fault, forUs: 0, graceUs: 0 });
  return JSON.stringify(fields.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
