/** Finds the call of `fc.assert` for which a value is generated, and so its evidence. */
import type * as fc from 'fast-check';
import { Evidence, type Source } from './evidence.ts';
import { logValue } from './value-log.ts';
import { reportIgnoredOption } from './versions.ts';

/** An arbitrary gets nothing from its property but a random generator, so that is the key. */
const assertions = new WeakMap<fc.Random, Assertion>();

interface Share {
  readonly evidence: Evidence;
  /** How many of the property's values the arbitrary had a part in, and the last of them. */
  values: number;
  last: number;
}

/** The evidence of one call of `fc.assert` that has the plugin. */
export class Assertion {
  strict = false;
  private readonly shares = new Map<Source, Share>();
  private values = 0;

  /** Whether one of our arbitraries has had a part in a value. */
  get hasRuns(): boolean {
    return this.shares.size > 0;
  }

  /** Begins the next value. If the property has the plugin twice, it returns the outer one's. */
  beginValue(random: fc.Random): Assertion {
    const outer = assertions.get(random);
    if (outer !== undefined) return outer;
    this.values++;
    this.claim(random);
    return this;
  }

  evidenceOf(source: Source): Evidence {
    const share = this.shares.get(source) ?? {
      evidence: new Evidence(source, this.strict),
      values: 0,
      last: 0,
    };
    this.shares.set(source, share);
    if (share.last < this.values) share.values++;
    share.last = this.values;
    return share.evidence;
  }

  /**
   * The evidence that is judged together. With `oneof` or `chain`, an arbitrary may have made a
   * single value, so those of one subject's file are added up.
   */
  groups(): Evidence[][] {
    const groups = new Map<Source | string, Evidence[]>();
    for (const [source, { evidence, values }] of this.shares) {
      const key = values === this.values ? source : source.subject.file;
      const group = groups.get(key) ?? [];
      group.push(evidence);
      groups.set(key, group);
    }
    return [...groups.values()];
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
  reportIgnoredOption(source, random);
  return logValue(source, random, bias);
}
