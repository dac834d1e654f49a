/** What a search has seen so far, block by block. */
import { addTally, type Tally } from '../run/index.ts';
import type { Account, Exploration, Found } from '../search/index.ts';

export class Ledger {
  runs = 0;
  events = 0;
  found: Found | null = null;
  readonly arms = new Map<string, Account>();
  readonly states = new Set<number>();
  /** By id of the probe: in how many runs it held at the end. */
  readonly probes = new Map<string, number>();
  readonly tally: Tally = {};
  /** The number of runs after the last block that reached a new state. */
  lastNewAt = 0;

  /** Blocks have to come in their order. */
  take(exploration: Exploration): void {
    const { runs, events, arms, states, probes, found } = exploration;
    this.runs += runs;
    this.events += events;
    this.found ??= found;
    for (const [name, account] of arms) {
      const known = this.arms.get(name) ?? { runs: 0, events: 0, hits: 0 };
      known.runs += account.runs;
      known.events += account.events;
      known.hits += account.hits;
      this.arms.set(name, known);
    }
    const before = this.states.size;
    for (const state of states) this.states.add(state);
    if (this.states.size > before) this.lastNewAt = this.runs;
    addTally(this.tally, exploration.tally ?? {});
    for (const [id, held] of probes) this.probes.set(id, (this.probes.get(id) ?? 0) + held);
  }
}
