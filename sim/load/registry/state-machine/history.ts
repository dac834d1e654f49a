/** Checks client histories against a user's state machine or its specification. */
import { checkLinearizable, checkSequential } from '../../../../invariants/history/index.ts';
import {
  acceptsFailures,
  anomalyOf,
  findingOfAnomaly,
} from '../../../../invariants/history/index.ts';
import { describeOperation, type Model } from '../../../../invariants/history/index.ts';
import type {
  Command,
  Finding,
  Invariant,
  Monitor,
  Plain,
  WorldView,
} from '../../../engine/index.ts';
import { undecidedFacts } from '../../../../invariants/history/index.ts';
import { canonical, withoutValues } from '../../../engine/index.ts';
import { dated, historyOf, recorderOf, type History } from '../../../history/index.ts';
import { commandText } from './invariants.ts';
import type { OwnMachine, Transition, Value } from './machine.ts';
import { appliedBy } from './protocol.ts';

const checkers = {
  'history/linearizable': checkLinearizable,
  'history/sequential': checkSequential,
} as const;

/** Adapts the built-in history invariants that work with any model. */
export function historyInvariantsOf(
  shipped: readonly Invariant[],
  machine: OwnMachine,
  specification: OwnMachine,
): Invariant[] {
  const model = modelOf(specification);
  return shipped.flatMap((invariant) => {
    const check = checkers[invariant.id as keyof typeof checkers] as Check | undefined;
    if (check === undefined) return [];
    return [
      { ...invariant, create: () => new HistoryMonitor(invariant.id, check, model, machine) },
    ];
  });
}

type Check = typeof checkLinearizable;

/** Returns null if `apply` throws, which rules out the order of commands being tried. */
function tryStep(machine: OwnMachine, state: Value, command: Command): Transition | null {
  try {
    return machine.step(state, command, 'model', 0);
  } catch {
    return null;
  }
}

function modelOf(machine: OwnMachine): Model<Value, Command, Plain> {
  return {
    name: 'state-machine',
    initial: machine.initial,
    hasCostlySteps: true,
    step(state, command, output) {
      const next = tryStep(machine, state, command);
      if (next === null) return null;
      const fits = output === undefined || canonical(output) === canonical(next.result.data);
      return fits ? next.after : null;
    },
    keyOf: ({ text }) => text,
    describe: (command, output) =>
      `${commandText(command)} → ${output === undefined ? '?' : JSON.stringify(output)}`,
  };
}

/**
 * The history is checked after each of the first `WINDOW` replies, and then whenever the number of
 * replies doubles. A run therefore stops soon after a violation.
 */
const WINDOW = 40;

/** A check that needs more steps is inconclusive. */
const MAX_STEPS_PER_OPERATION = 200;
const COUNTEREXAMPLE_STEPS = 1000;

class HistoryMonitor implements Monitor {
  judged = false;
  private readonly id: string;
  private readonly check: Check;
  private readonly model: Model;
  private readonly machine: OwnMachine;
  private answers = 0;
  private exhausted: string | undefined;
  /**
   * A nondeterministic `apply` cannot serve as a model. `state-machine/deterministic` reports it.
   */
  private isErratic = false;

  constructor(id: string, check: Check, model: Model, machine: OwnMachine) {
    this.id = id;
    this.check = check;
    this.model = model;
    this.machine = machine;
  }

  afterEvent({ nodes }: WorldView, node: number): null {
    for (const { before, command, after, result } of appliedBy(nodes[node]?.state ?? null)) {
      const again = tryStep(this.machine, before, command);
      this.isErratic ||= again?.after.text !== after.text || again.result.text !== result.text;
    }
    return null;
  }

  afterClient(world: WorldView): Finding | null {
    const answers = recorderOf(world)?.answers ?? 0;
    const due = this.answers < WINDOW ? this.answers + 1 : 2 * this.answers;
    if (answers < due) return null;
    this.answers = answers;
    return this.atStop(world);
  }

  atStop(world: WorldView): Finding | null {
    const history = historyOf(world);
    const result = this.isErratic || history.length === 0 ? null : this.checkHistory(history);
    this.judged = result !== null && result.verdict !== 'unknown';
    this.exhausted = result?.exhausted;
    if (result?.verdict !== 'invalid') return null;
    const { model } = this;
    const anomaly = anomalyOf(result, {
      history,
      model,
      judge: (some, wanted) => this.checkHistory(some, wanted?.counterexample),
      isLinearizable: this.check === checkLinearizable,
    });
    // In version 0.6.0 the key was the message, in which the client `script` counted as a value.
    const because = result.counterexample?.because.join(' ') ?? '';
    const keyed = {
      ...anomaly,
      alias: { key: withoutValues(because.replaceAll(/\bscript\b/g, '#')) },
    };
    const finding = findingOfAnomaly(keyed, {
      history,
      textOf: (one) => describeOperation(one, model),
      withOthers: acceptsFailures(world),
    });
    const isInvalid = (earlier: History) => this.checkHistory(earlier, false).verdict === 'invalid';
    return dated(finding, history, world, isInvalid);
  }

  /** Each step calls the user's `apply`, which is slow, so the number of steps is limited. */
  private checkHistory(history: History, counterexample = true): ReturnType<Check> {
    let left = MAX_STEPS_PER_OPERATION * Math.max(history.length, WINDOW);
    const step: Model['step'] = (...given) => {
      left--;
      return this.model.step(...given);
    };
    const model = { ...this.model, step };
    const mayContinue = () => left > 0;
    const budget = left;
    const result = this.check(history, model, { mayContinue, counterexample: false });
    if (result.verdict !== 'invalid' || !counterexample) return result;
    // Shrinking checks thousands of invalid histories, so limit the work on the counterexample too.
    left = budget - left + COUNTEREXAMPLE_STEPS;
    return this.check(history, model, { mayContinue });
  }

  tallied(): readonly string[] {
    return undecidedFacts(this.id, this.exhausted);
  }

  fork(): HistoryMonitor {
    return Object.assign(new HistoryMonitor(this.id, this.check, this.model, this.machine), this);
  }
}
