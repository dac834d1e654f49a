/** The invariants of every WebAssembly module, based on what it observes and decides. */
import { finish, mix, mixString } from '../engine/index.ts';
import type { Fact, Finding, Invariant, Monitor, WorldView } from '../engine/index.ts';
import { showBytes } from './bytes.ts';
import type { CoreState } from './process.ts';

/** The first value that any node reported for an epoch or a position. */
interface Claim {
  readonly value: string;
  readonly node: string;
  readonly event: number;
}

type Check = (state: CoreState, node: string, monitor: Claims) => Finding | null;

/** At least this many recent claims are kept. The limit bounds the memory of a long run. */
const REMEMBERED = 2000;

class Claims implements Monitor {
  private readonly check: Check;
  private claims: Map<number, Claim>;
  private event = -1;

  constructor(check: Check, claims = new Map<number, Claim>()) {
    this.check = check;
    this.claims = claims;
  }

  afterEvent(world: WorldView, index: number): Finding | null {
    const node = world.nodes[index];
    if (node === undefined || node.state === null) return null;
    this.event = world.eventIndex;
    return this.check(node.state as CoreState, node.id, this);
  }

  /** Notes a claim; returns the earlier one and this one when they contradict each other. */
  conflict(key: number, value: string, node: string): readonly [Claim, Claim] | null {
    const first = this.claims.get(key);
    if (first?.value === value) return null;
    const claim = { value, node, event: this.event };
    if (first !== undefined) return [first, claim];
    this.claims.set(key, claim);
    if (this.claims.size > 2 * REMEMBERED)
      this.claims = new Map([...this.claims].slice(REMEMBERED));
    return null;
  }

  fork(): Monitor {
    return new Claims(this.check, new Map(this.claims));
  }

  hash(): number {
    let sum = 0;
    for (const [key, { value }] of this.claims) {
      sum = (sum + finish(mixString(mix(1, key), value))) | 0;
    }
    return sum;
  }
}

function factsOf(claims: readonly Claim[], say: (value: string) => string): Fact[] {
  return claims.map(({ value, node, event }) => ({ text: `${node} ${say(value)}`, node, event }));
}

const doesNotTrap: Check = ({ failure }, node) => {
  if (failure === null) return null;
  // Shrinking must preserve the message, but the numbers in it may change.
  const witness = failure.replaceAll(/\d+/g, '#');
  return { message: `${node} failed: ${failure}`, facts: [], witness };
};

const oneLeader: Check = ({ leads, epoch }, node, claims) => {
  const both = leads ? claims.conflict(epoch, node, node) : null;
  if (both === null) return null;
  const facts = factsOf(both, () => `became leader of epoch ${epoch}`);
  return { message: `${both[0].node} and ${node} both lead epoch ${epoch}`, facts };
};

const agreement: Check = ({ process }, node, claims) => {
  for (let one = process.context.decisions; one !== null; one = one.before) {
    const both = claims.conflict(one.position, one.value, node);
    if (both === null) continue;
    const facts = factsOf(both, (value) => `decided ${showBytes(value) || 'an empty value'}`);
    return { message: `two values are decided at position ${one.position}`, facts };
  }
  return null;
};

const boundedMemory: Check = ({ process: { bytes, startBytes, context } }, node) => {
  const limit = context.options.max_growth_mb;
  if (bytes - startBytes <= limit * (1 << 20)) return null;
  const message =
    `the memory of ${node} has grown from ${startBytes >> 10} to ${bytes >> 10} KB: fix the ` +
    `leak, or raise the option max_growth_mb (${limit})`;
  return { message, facts: [] };
};

function invariant(id: string, title: string, source: string, check: Check): Invariant {
  return { id: `core/${id}`, title, source, correctOnly: true, create: () => new Claims(check) };
}

const RAFT = 'Raft (extended), Figure 3';

export const coreInvariants: readonly Invariant[] = [
  invariant(
    'does-not-trap',
    'every handler returns, and no assertion fails',
    'Schism',
    doesNotTrap,
  ),
  invariant('one-leader-an-epoch', 'at most one node leads an epoch', RAFT, oneLeader),
  invariant('agreement', 'at most one value is decided at a position', RAFT, agreement),
  invariant('bounded-memory', 'memory grows by max_growth_mb at most', 'Schism', boundedMemory),
];
