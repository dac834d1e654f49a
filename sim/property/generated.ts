/** A scenario that was generated: a value that runs when it is asked how it ended. */
import * as fc from 'fast-check';
import type { Violation, World } from '../engine/index.ts';
import { historyOf, type ClientHistory } from '../history/index.ts';
import { catalogue } from '../registry/index.ts';
import { openScenario, subject } from '../run/index.ts';
import type { ProtocolModule, Subject, SubjectInput } from '../run/index.ts';
import { formatProblems } from '../scenario/index.ts';
import { runScenario, type ScenarioRun } from '../trace/index.ts';
import { keepWhole, type Kept } from '../pipeline/index.ts';

export class GeneratedScenario {
  readonly subject: Subject;
  readonly seed: string;
  private done: ScenarioRun | null = null;

  /** `input`: as for `subject()`, an object or YAML. */
  constructor(input: SubjectInput | Subject | string, seed: string, module?: ProtocolModule) {
    this.subject = typeof input === 'object' && 'prepare' in input ? input : subject(input, module);
    this.seed = seed;
  }

  /** For YAML with programs, which have to be bundled; files are named from where tests run. */
  static async open(text: string, seed: string): Promise<GeneratedScenario> {
    const opened = await openScenario(text, 'scenario.yaml', catalogue);
    if (opened.ok) return new GeneratedScenario(opened.open, seed);
    throw new Error(`the scenario cannot be used\n${formatProblems(opened.problems)}`);
  }

  /** The run, in the order of virtual time; executed once. */
  get run(): ScenarioRun {
    this.done ??= runScenario(this.subject.prepare(this.seed));
    return this.done;
  }

  get violation(): Violation | null {
    return this.run.violation;
  }

  /** The world at the end of the run: only to be looked at. */
  get world(): World {
    return this.run.world;
  }

  /** What its clients did and saw. */
  get history(): ClientHistory {
    return historyOf(this.world);
  }

  /** Whether nothing is violated; with an id, whether that invariant is not. */
  holds(invariant?: string): boolean {
    const { violation } = this;
    return violation === null || (invariant !== undefined && violation.invariant !== invariant);
  }

  /** The scenario, and a trace of its run. */
  keep(): Kept | null {
    return keepWhole(this.subject, this.seed);
  }

  /** YAML. */
  toString(): string {
    return this.subject.text.trimEnd();
  }

  [fc.toStringMethod](): string {
    return this.toString();
  }
}
