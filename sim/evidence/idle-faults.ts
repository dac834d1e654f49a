/** Finds the kinds of faults that a test names, and that have hit nothing. */
import { hasFact, recordsIn, type Tally } from '../engine/index.ts';
import { mayHave, modelNamesOf, ordinaryFaults, planParts, processParts } from '../faults/index.ts';
import { rowOf, targetOf, targets, typicalFaultOf } from '../faults/index.ts';
import type { Fault, FaultedNodes, Target } from '../faults/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import { faultOf, faultModelOf, namedKindsOf, scheduledFaults } from '../scenario/index.ts';
import { faultSubjectOf, type Scenario } from '../scenario/index.ts';
import { askedFor, askedUnlessUnlucky } from './asked.ts';
import { featuresOf } from './features.ts';
import { endsDrift, faultsIn, hitsIn, isFaultless } from './injected.ts';

/** The faults of one kind, or of one problem of a disk, with one result. */
interface Effect {
  readonly kind: string;
  readonly problem: string;
  readonly hasHit: boolean;
}

/** A kind as the test names it. */
interface Named {
  readonly name: string;
  readonly target: Target;
  readonly covers: (effect: Effect) => boolean;
  /** The seed chooses its times. */
  readonly isDrawn: boolean;
  /** The model has left it out, because the test has no place for it. */
  readonly isLeftOut?: boolean;
  /** No other code tells why it was never injected. */
  readonly isUntold?: boolean;
  /** That it has hit nothing is not the doing of a seed. */
  readonly isCertain?: boolean;
}

const BETWEEN_NODES = 'a message between two nodes while it lasts, and a right node may send none';

export function idleFaultWarnings(scenario: Scenario, tally: Readonly<Tally>): Reason[] {
  const subject = faultSubjectOf(scenario, tally['of-class'] !== undefined);
  const effects = effectsIn(tally);
  // A single run draws only a few faults, so it need not hit with every kind.
  const judgesDrawn = (tally.runs ?? 0) > 1 || Object.keys(hitsIn(tally)).length === 0;
  const all = [
    ...ofModel(scenario, tally),
    ...(tally.searched === undefined ? [] : ofExtraFaults(scenario)),
    ...ofRandomFaults(scenario),
    ...ofEntries(scenario, tally),
  ];
  const warnings = new Map<string, Reason>();
  for (const named of all) {
    const own = effects.filter(named.covers);
    if (warnings.has(named.name) || own.some(({ hasHit }) => hasHit)) continue;
    const mayHit = named.isLeftOut !== true && mayHave(subject, named.target);
    // Other codes tell of a kind that could have been injected, and was not.
    const isToldElsewhere = own.length === 0 && named.isUntold !== true;
    if (mayHit && (isToldElsewhere || (named.isDrawn && !judgesDrawn))) continue;
    const { instead, purpose } = substituteFor(named.target, subject);
    const kinds = [named.name];
    const asked =
      mayHit && named.isCertain !== true ? askedUnlessUnlucky(tally, kinds) : askedFor(kinds);
    // Maelstrom spares clients and services. To need no peer is a right answer to its partitions.
    const isEvaded =
      subject.type === 'maelstrom' && named.target === targets.link && own.length > 0;
    const lack = isEvaded ? { needs: BETWEEN_NODES } : { needs: named.target.needs, ...asked };
    const data = { kind: named.name, instead, ...lack };
    const advice = `${instead.map((kind) => `\`${kind}\``).join(' or ')} ${purpose}`;
    const features = {
      ...featuresOf(scenario, tally),
      otherKind: instead.length > 0,
      drawnKindMayHit: mayHit && named.isDrawn,
      entryMayHit: mayHit && !named.isDrawn,
    };
    warnings.set(named.name, reason('fault-hit-nothing', { ...data, advice }, features));
  }
  return [...warnings.values()];
}

function effectsIn(tally: Readonly<Tally>): Effect[] {
  const recorded = recordsIn(tally, 'fault-effect');
  const others = Object.keys(faultsIn(tally)).filter((kind) =>
    recorded.every((one) => one.kind !== kind),
  );
  return [...recorded, ...others.map((kind) => ({ kind, problem: '', hasHit: true }))];
}

function substituteFor(target: Target, subject: FaultedNodes) {
  const substitute = (subject.type === 'programs' && target.ofPrograms) || target.instead;
  return { instead: substitute?.kinds ?? [], purpose: substitute?.purpose ?? '' };
}

function ofModel(scenario: Scenario, tally: Readonly<Tally>): Named[] {
  const { runs = 0, searched } = tally;
  // A single run injects only a few faults of its model, and a timeline none of them.
  const drawsAll = searched !== undefined || (runs > 1 && scenario.drawsFaults === true);
  const model = faultModelOf(scenario) ?? {};
  return namedKindsOf(scenario.allowed_faults ?? []).map((name) => ({
    name,
    target: targetOf(typicalFaultOf(name)),
    covers: (effect) => modelNamesOf(effect).includes(name),
    isDrawn: true,
    // For programs, a `destroy` may have become a `wipe`.
    isLeftOut: model[name] === undefined && name !== 'destroy',
    isUntold: drawsAll && model[name] !== undefined,
    isCertain: isFaultless(tally),
  }));
}

function ofExtraFaults({ extra_faults: names = [], programs }: Scenario): Named[] {
  return (programs === undefined ? names : []).map((name) => {
    const isOwnKind = name === 'cut-broadcast' || name === 'lasting-cut';
    return {
      name,
      target: targetOf(isOwnKind ? ({ kind: name } as Fault) : typicalFaultOf(name)),
      covers: (effect) => (isOwnKind ? effect.kind === name : modelNamesOf(effect).includes(name)),
      isDrawn: true,
      isUntold: true,
    };
  });
}

function ofRandomFaults({ random_faults: random }: Scenario): Named[] {
  const parts = [...planParts, ...processParts].filter((part) => random?.kinds.includes(part));
  return parts.map((name) => {
    const faults = ordinaryFaults(1, [name], 1).map(({ fault }) => fault);
    return {
      name,
      target: targetOf(faults[0] as Fault),
      covers: ({ kind }) => faults.some((fault) => fault.kind === kind),
      isDrawn: true,
    };
  });
}

/** A fault that ends another one, such as `clock-drift` with a rate of 0, has nothing to hit. */
function ofEntries(scenario: Scenario, tally: Readonly<Tally>): Named[] {
  const faults = [...scenario.faults.map(faultOf), ...scheduledFaults(scenario)];
  return faults.flatMap((fault): Named[] => {
    // `no-lie-told` is about Byzantine nodes.
    if (fault.kind === 'byzantine' || endsDrift(fault)) return [];
    const problem = fault.kind === 'disk' ? fault.problem : '';
    const name = fault.kind === 'repeat' ? 'duplicate' : problem || fault.kind;
    const covers = (effect: Effect) => effect.kind === fault.kind && effect.problem === problem;
    const { appliesTo } = rowOf(fault.kind) ?? {};
    const hasMissed = hasFact(tally, 'missed', fault.kind);
    const isCertain = hasMissed && appliesTo === 'request';
    const isUntold = isCertain || (hasMissed && appliesTo === 'connection');
    return [{ name, target: targetOf(fault), covers, isDrawn: false, isUntold, isCertain }];
  });
}
