/** The statistics that Maelstrom reports for a run: outcomes, messages, latencies. */
import type { World } from '../../engine/index.ts';
import { historyOf, type ClientHistory, type History } from '../../history/index.ts';
import type { MaelstromConfig } from '../../scenario/index.ts';
import type { ClientState } from './clients.ts';
import { messagesIn } from './well-formed.ts';
import { asSet, setFields } from './workloads/convergent.ts';
import type { Body } from './workloads/workload.ts';

export interface Outcomes {
  readonly count: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
}

/** Milliseconds at the quantiles 0, 0.5, 0.95, 0.99 and 1. */
export type Quantiles = readonly { readonly quantile: number; readonly ms: number }[];

export interface Statistics {
  readonly operations: Outcomes;
  readonly byType: Readonly<Record<string, Outcomes>>;
  /** `servers`: messages that neither come from a client nor go to one. */
  readonly messages: Readonly<Record<'all' | 'clients' | 'servers', number>>;
  readonly messagesPerOperation: Readonly<Record<'all' | 'servers', number>>;
  /** From a request to its successful reply. */
  readonly latencies: Quantiles;
  /** For broadcast and g-set: the time from when an element is known until every read has it. */
  readonly stableLatencies: Quantiles;
}

export function statisticsOf(world: World, config: MaelstromConfig): Statistics {
  const history = historyOf(world);
  const types = [...new Set(history.map(({ input }) => input.type))].sort();
  const ofType = (type: string) => outcomesOf(history.filter(({ input }) => input.type === type));
  const replies = world.clients.reduce((n, { state }) => n + (state as ClientState).received, 0);
  const [all, clients] = [messagesIn(world), history.length + replies];
  const each = (count: number) => Math.round((100 * count) / (history.length || 1)) / 100;
  const fields = setFields[config.workload];
  return {
    operations: outcomesOf(history),
    byType: Object.fromEntries(types.map((type) => [type, ofType(type)])),
    messages: { all, clients, servers: all - clients },
    messagesPerOperation: { all: each(all), servers: each(all - clients) },
    latencies: quantilesOf(
      history.flatMap(({ outcome, invokedAt, completedAt }) =>
        outcome === 'ok' ? [(completedAt as number) - invokedAt] : [],
      ),
    ),
    stableLatencies: quantilesOf(fields ? stableLatencies(asSet(history, fields)) : []),
  };
}

function outcomesOf(history: ClientHistory): Outcomes {
  const outcomes = { count: history.length, ok: 0, fail: 0, info: 0 };
  for (const { outcome } of history) outcomes[outcome]++;
  return outcomes;
}

function quantilesOf(us: number[]): Quantiles {
  us.sort((a, b) => a - b);
  return (us.length === 0 ? [] : [0, 0.5, 0.95, 0.99, 1]).map((quantile) => {
    const value = us[Math.min(us.length - 1, Math.floor(quantile * us.length))] as number;
    return { quantile, ms: Math.round(value / 100) / 10 };
  });
}

/** As Jepsen's set-full: up to the start of the last read that lacked the element. */
function stableLatencies(history: History): number[] {
  const elements = new Map<unknown, { known: number; absent: number; present: number }>();
  for (const { input, output, outcome, invokedAt, completedAt } of history) {
    const { type, value } = input as Body;
    const end = outcome === 'ok' ? (completedAt as number) : Infinity;
    if (type === 'add') elements.set(value, { known: end, absent: 0, present: 0 });
    else if (outcome === 'ok') {
      const held = new Set(output as unknown[]);
      for (const [element, times] of elements) {
        times[held.has(element) ? 'present' : 'absent'] = invokedAt;
        if (held.has(element)) times.known = Math.min(times.known, end);
      }
    }
  }
  const stable = [...elements.values()].filter(({ absent, present }) => present > absent);
  return stable.map(({ known, absent }) => Math.max(0, absent - known));
}
