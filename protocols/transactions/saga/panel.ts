/**
 * The saga viewer panel: each saga's direction, and the steps that each shard has done or undone.
 */
import type { Panel, PanelCell } from '../../../sim/engine/index.ts';
import { isRunning, type LedgerEntry, type SagaRecord } from './state.ts';

interface Traced {
  readonly log: Readonly<Record<string, SagaRecord>>;
  readonly ledger: Readonly<Record<string, LedgerEntry>>;
}

export const sagaPanel: Panel = {
  columns: 'saga',
  legend:
    'Dotted: in progress, forward or compensating. Solid: finished. Below are the numbers of ' +
    'the steps that this node has done or undone, or that failed here.',
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: () => '',
  row(state) {
    const { log, ledger } = state as Traced;
    const steps = new Map<string, Map<string, string[]>>();
    for (const [name, entry] of Object.entries(ledger)) {
      const [saga = '', step = ''] = name.split('/');
      const own = steps.get(saga) ?? new Map<string, string[]>();
      own.set(entry.state, [...(own.get(entry.state) ?? []), step]);
      steps.set(saga, own);
    }
    const sagas = new Set([...steps.keys(), ...Object.keys(log)]);
    return { cells: [...sagas].map((id) => cellOf(id, log[id], steps.get(id) ?? new Map())) };
  },
};

function cellOf(
  at: string,
  record: SagaRecord | undefined,
  steps: ReadonlyMap<string, readonly string[]>,
): PanelCell {
  const counts = [...steps].map(([what, numbers]) => `${what}: ${numbers.join(' ')}`);
  if (record === undefined) return { at, text: 'shard', stage: 'decided', content: '', counts };
  const { phase, done } = record;
  const text = `${phase}, ${done.length}/${record.steps.length}`;
  return { at, text, stage: isRunning(record) ? 'open' : 'decided', content: '', counts };
}

export const panels = { saga: sagaPanel };
