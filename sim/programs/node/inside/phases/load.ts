/** When a test's clients call, and what they pick. */
import type { LoadPlan } from '../../../machine/harsh.ts';

/** All clients start their calls at multiples of this interval, so that their requests overlap. */
const TICK_MS = 500;
/** Each call is delayed by up to one of these, so that requests interleave in different ways. */
const SPREADS_MS = [0, 0, 10, 50, 250];
/** A burst has the calls of this many ticks, so the rate stays the same. */
const BURST = 4;
const [SPARSE_FROM_MS, SPARSE_TICK_MS] = [10_000, 5000];
/** With `one-key`, this share of picks is the same for all clients. The rest mixes operations. */
const SHARED = 0.75;

function mix(hash: number, value: number): number {
  const once = Math.imul(hash ^ value ^ (hash >>> 15), 0x85eb_ca6b);
  return Math.imul(once ^ (once >>> 13), 0xc2b2_ae35) >>> 0;
}

export class Load {
  private readonly plan: LoadPlan | undefined;
  private readonly random: () => number;
  private calls = 0;
  /** The same in all clients whose calls start in one tick, for the same pick of each call. */
  private shared = 0;

  constructor(plan: LoadPlan | undefined, random: () => number) {
    [this.plan, this.random] = [plan, random];
  }

  beginCall(uptimeMs: number): void {
    this.calls++;
    this.shared = mix(this.plan?.salt ?? 0, Math.floor(uptimeMs / TICK_MS));
  }

  /** An index below `count`. It takes one random number, whatever the load. */
  pick(count: number): number {
    const own = this.random();
    if (this.plan?.kind !== 'one-key') return Math.floor(own * count);
    this.shared = mix(this.shared, count);
    if (own < SHARED) return Math.floor((this.shared / 0x1_0000_0000) * count);
    return Math.floor(((own - SHARED) / (1 - SHARED)) * count);
  }

  /** The time until the next call. */
  pauseMs(uptimeMs: number): number {
    const kind = this.plan?.kind;
    if (kind === 'bursts' && this.calls % BURST !== 0) return 0;
    const isSparse = kind === 'sparse' && uptimeMs >= SPARSE_FROM_MS;
    const tickMs = isSparse ? SPARSE_TICK_MS : kind === 'bursts' ? BURST * TICK_MS : TICK_MS;
    const share = this.random();
    const spreadMs = SPREADS_MS[Math.floor(this.random() * SPREADS_MS.length)] as number;
    const mostMs = kind === 'one-key' || kind === 'bursts' ? Math.min(spreadMs, 10) : spreadMs;
    return tickMs - (uptimeMs % tickMs) + Math.floor(share * mostMs);
  }
}
