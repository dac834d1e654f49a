/** The totals of a search so far, added up part by part. */
import { addTally, type Tally } from '../../evidence/index.ts';
import type { Reason } from '../../reasons/index.ts';
import type { Account, Exploration, Found } from '../../search/index.ts';
import type { Witness } from '../witness/witness.ts';
import type { LimitedRun } from './limited-runs.ts';

export interface PartResult extends Exploration {
  /** By the id of a warning, the number of the first run that had it. */
  readonly warnedIn?: ReadonlyMap<string, number>;
  readonly limited?: readonly LimitedRun[];
}

export class SearchTotals {
  runs = 0;
  events = 0;
  work = 0;
  found: Found | null = null;
  readonly strategies = new Map<string, Account>();
  readonly states = new Set<number>();
  /** For each probe id, the number of runs at whose end the probe held. */
  readonly probes = new Map<string, number>();
  readonly tally: Tally = {};
  /** See `PartResult`. */
  readonly warnedIn = new Map<string, number>();
  /** The runs that have reached a limit. They count in `runs`, but not in `tally`. */
  readonly limited: LimitedRun[] = [];
  /** The number of runs after which the most recent new state was reached. */
  lastNewAt = 0;
  /** Set if a time limit has ended the search before its budget. */
  cut: Reason | null = null;
  /** The regression files that could not be tried before the search, or gave no answer. */
  undecided: readonly Reason[] = [];
  /** The regression files that need a fault which the test has dropped. */
  warnings: readonly Reason[] = [];
  witnesses: readonly Witness[] = [];

  /** Adds a part. Parts must be added in order. */
  take(exploration: PartResult): void {
    const { runs, events, strategies, states, probes, found } = exploration;
    this.runs += runs;
    this.events += events;
    this.work += exploration.work ?? events;
    this.found ??= found;
    this.limited.push(...(exploration.limited ?? []));
    for (const [name, account] of strategies) {
      const known = this.strategies.get(name) ?? { runs: 0, events: 0, hits: 0 };
      known.runs += account.runs;
      known.events += account.events;
      known.hits += account.hits;
      this.strategies.set(name, known);
    }
    for (const state of states) {
      if (this.states.has(state)) continue;
      this.states.add(state);
      this.lastNewAt = 1 + (exploration.firstRuns?.get(state) ?? this.runs);
    }
    for (const [id, run] of exploration.warnedIn ?? []) {
      if (!this.warnedIn.has(id)) this.warnedIn.set(id, run);
    }
    addTally(this.tally, exploration.tally ?? {});
    for (const [id, held] of probes) this.probes.set(id, (this.probes.get(id) ?? 0) + held);
  }
}
