/** Finds the call of `fc.assert` for which a value is generated, and so its evidence. */
import type * as fc from 'fast-check';
import { perSubject } from '../../load/run/index.ts';
import type { TestOptions } from '../../pipeline/index.ts';
import { requireReporter } from './caller.ts';
import type { Collected } from './dropped.ts';
import { Evidence, type Source } from './evidence.ts';
import { runContextOf, type Run } from './holds.ts';
import { logValue } from './value-log.ts';

/** An arbitrary gets nothing from its property but a random generator, so that is the key. */
const assertions = new WeakMap<fc.Random, Assertion>();

interface Share {
  readonly evidence: Evidence;
  /** How many of the property's values the arbitrary had a part in, and the last of them. */
  values: number;
  last: number;
}

/** Examples have no arbitrary. */
const sourceOfExamples = perSubject((subject): Source => ({ subject, requireAllRuns: false }));

/** The evidence of one call of `fc.assert` that has the plugin. */
export class Assertion {
  /** Null unless the test has passed `plugin()` itself. */
  options: Pick<TestOptions, 'out' | 'strict' | 'requireAllRuns'> | null = null;
  private readonly shares = new Map<Source, Share>();
  private readonly examples: Run[] = [];
  private values = 0;

  /** Whether one of our arbitraries has had a part in a value. */
  get hasRuns(): boolean {
    return this.shares.size > 0;
  }

  /** Whether fast-check is past the examples. */
  get hasGenerated(): boolean {
    return this.values > 0;
  }

  beginValue(random: fc.Random): void {
    this.values++;
    this.claim(random);
  }

  addExample(run: Run): void {
    this.examples.push(run);
  }

  evidenceOf(source: Source): Evidence {
    const share = this.shares.get(source) ?? {
      evidence: new Evidence(source, this.options?.strict),
      values: 0,
      last: 0,
    };
    this.shares.set(source, share);
    if (share.last < this.values) share.values++;
    share.last = this.values;
    share.evidence.latestValue = this.values;
    return share.evidence;
  }

  /**
   * The evidence that is judged together. With `oneof` or `chain`, an arbitrary may have made a
   * single value, so those of one subject's file are added up.
   */
  collected(): Collected {
    if (!this.hasRuns) this.countExamples();
    const groups = new Map<Source | string, Evidence[]>();
    for (const [source, { evidence, values }] of this.shares) {
      const key = values === this.values ? source : source.subject.file;
      const group = groups.get(key) ?? [];
      group.push(evidence);
      groups.set(key, group);
    }
    return { groups: [...groups.values()], firstValue: 1 };
  }

  /** Beside generated values they would add little, and their subject may be another. */
  private countExamples(): void {
    for (const run of this.examples) {
      const { subject, world } = run;
      const evidence = this.evidenceOf(sourceOfExamples(runContextOf(run).written));
      evidence.addRun({ subject, seed: world.config.seed, record: () => null }, world);
    }
  }

  /** `chain` generates from a clone while it shrinks, and `fc.gen` does so in the predicate. */
  private claim(random: fc.Random): fc.Random {
    assertions.set(random, this);
    const clone = random.clone.bind(random);
    random.clone = () => this.claim(clone());
    return random;
  }
}

/** The place for the evidence of a new value's runs. */
export function evidenceFor(source: Source, random: fc.Random, bias: number | undefined): Evidence {
  const assertion = assertions.get(random);
  if (assertion !== undefined) return assertion.evidenceOf(source);
  requireReporter();
  return logValue(source, random, bias);
}
