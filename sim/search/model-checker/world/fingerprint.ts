/** Fingerprints of world states, equal for states that differ only by renaming. */
import { finish, mix } from '../../../engine/index.ts';
import type { Fingerprint } from '../model.ts';
import type { NodeStates, NodeStatesTable } from './node-states.ts';
import type { MessagePart, Parts } from './parts.ts';

export class WorldPrint {
  private readonly table: NodeStatesTable;
  private readonly parts: Parts;
  private readonly symmetric: boolean;
  /** Where messages begin in a state; before them are the nodes' states and the counters. */
  private readonly base: number;
  private readonly keys: Int32Array;

  constructor(table: NodeStatesTable, symmetric: boolean, base: number) {
    this.table = table;
    this.parts = table.parts;
    this.symmetric = symmetric;
    this.base = base;
    this.keys = new Int32Array(table.world.nodeIds.length);
  }

  of(state: readonly number[], states: NodeStates, into: Fingerprint): void {
    let counters = 0x510e527f;
    for (let i = 1; i < this.base; i++) counters = mix(counters, state[i] as number);
    let low = 0;
    let high = 0;
    if (this.symmetric) {
      const candidates = this.parts.renamings.sorting(this.keysOf(state, states));
      for (let i = 0; i < candidates.length; i++) {
        const renaming = candidates[i] as number;
        const otherLow = this.low(state, states, renaming);
        if (i > 0 && otherLow > low) continue;
        const otherHigh = this.high(state, states, renaming);
        if (i > 0 && otherLow === low && otherHigh >= high) continue;
        low = otherLow;
        high = otherHigh;
      }
    } else {
      low = this.low(state, states, 0);
      high = this.high(state, states, 0);
    }
    into.low = finish(low + counters);
    into.high = finish(high + counters);
  }

  /** Messages are a multiset: their hashes add up. */
  private low(state: readonly number[], states: NodeStates, renaming: number): number {
    const { parts } = this;
    let sum = this.table.low(states, renaming);
    for (let i = this.base; i < state.length; i++) {
      const message = parts.messages[state[i] as number] as MessagePart;
      sum = (sum + (message.lows[renaming] ?? parts.messageLow(message, renaming))) | 0;
    }
    return sum;
  }

  private high(state: readonly number[], states: NodeStates, renaming: number): number {
    const { parts } = this;
    let sum = this.table.high(states, renaming);
    for (let i = this.base; i < state.length; i++) {
      const message = parts.messages[state[i] as number] as MessagePart;
      sum = (sum + (message.highs[renaming] ?? parts.messageHigh(message, renaming))) | 0;
    }
    return sum;
  }

  /** A key per node that no renaming changes, from its state and its messages in flight. */
  private keysOf(state: readonly number[], states: NodeStates): Int32Array {
    const { keys, parts } = this;
    for (let i = 0; i < keys.length; i++) keys[i] = states.nodes[i]?.invariant ?? 0;
    for (let i = this.base; i < state.length; i++) {
      const { to, from, invariant } = parts.messages[state[i] as number] as MessagePart;
      keys[to] = (keys[to] as number) + finish(invariant ^ 0x3c6ef372);
      keys[from] = (keys[from] as number) + finish(invariant ^ 0x1f83d9ab);
    }
    return keys;
  }
}
