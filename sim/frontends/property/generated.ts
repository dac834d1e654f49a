/** A generated scenario. It runs the first time that its result is read. */
import * as fc from 'fast-check';
import { aside, unlessKnown } from '../../engine/index.ts';
import type { Violation, World } from '../../engine/index.ts';
import type { ClientHistory } from '../../history/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { openScenario } from '../../load/run/index.ts';
import type { ProtocolModule, Subject, SubjectInput } from '../../load/run/index.ts';
import { formatProblems } from '../../scenario/index.ts';
import { runScenario, type ScenarioRun } from '../../trace/index.ts';
import { recordWholeRun, type Recording } from '../../play/index.ts';
import { blamedIn, historyIn, holdsIn, runContextOf, createRunContext } from './holds.ts';
import { withStoryOf } from './story.ts';
import { subject } from './subject.ts';

/**
 * A value of `scenarios`: a cluster with its clients and faults, and its run in the order of time.
 */
export class GeneratedScenario {
  readonly subject: Subject;
  readonly seed: string;
  private done: ScenarioRun | null = null;

  /** `input` is an object or YAML text, as for `subject()`. */
  constructor(input: SubjectInput | Subject | string, seed: string, module?: ProtocolModule) {
    this.subject = typeof input === 'object' && 'prepare' in input ? input : subject(input, module);
    this.seed = seed;
    createRunContext<GeneratedScenario>(this, (change) => {
      const changed = change(this.subject);
      return changed && new GeneratedScenario(changed, seed);
    });
  }

  /**
   * For YAML with programs, which must be bundled first. Paths are relative to the working
   * directory.
   */
  static async open(text: string, seed: string): Promise<GeneratedScenario> {
    const opened = await openScenario(text, 'scenario.yaml', catalogue);
    if (opened.ok) return new GeneratedScenario(opened.open, seed);
    throw new Error(`the scenario is invalid\n${formatProblems(opened.problems)}`);
  }

  /** The run, with events in virtual-time order. It is executed once. */
  get run(): ScenarioRun {
    if (this.done === null) {
      this.done = runScenario(this.subject.prepare(this.seed));
      runContextOf(this).hasRun = true;
      const { seed } = this;
      const record = (changed: Subject): Recording | null => recordWholeRun(changed, seed);
      runContextOf(this).evidence?.addRun({ subject: this.subject, seed, record }, this.done.world);
    }
    return this.done;
  }

  get violation(): Violation | null {
    runContextOf(this).use.hasReadViolation = true;
    return unlessKnown(this.run.violation);
  }

  /** The world at the end of the run. Do not modify it. */
  get world(): World {
    return this.run.world;
  }

  /** The clients' operations and their results. */
  get history(): ClientHistory {
    return historyIn(this);
  }

  /**
   * Whether no invariant is violated. Given an id: whether that invariant holds to the end of the
   * run, even if others are violated on the way. It is also false if the run's first violation is
   * a handler that throws.
   */
  holds(invariant?: string): boolean {
    return holdsIn(this, invariant);
  }

  /** The scenario, and a trace of its run. */
  keep(): Recording | null {
    const blamed = blamedIn(this);
    return aside(() => recordWholeRun(blamed.subject, blamed.seed));
  }

  /** The scenario as YAML. */
  toString(): string {
    return this.subject.text.trimEnd();
  }

  [fc.toStringMethod](): string {
    const text = blamedIn(this).toString();
    // Printing a scenario does not run it.
    return this.done === null ? text : withStoryOf(this, text);
  }
}
