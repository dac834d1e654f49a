/** Percolator's viewer panel: each key's newest version and lock. */
import type { Panel, PanelCell } from '../../../sim/engine/index.ts';
import type { Row } from './state.ts';

interface Traced {
  readonly rows: Readonly<Record<string, Row>>;
}

export const percolatorPanel: Panel = {
  columns: 'key',
  legend:
    'The newest version, with its commit timestamp. Dashed: locked by the transaction with the ' +
    'start timestamp shown. Its primary key decides its outcome.',
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: (epoch) => `@${epoch}`,
  row(state) {
    return { cells: Object.entries((state as Traced).rows).map(([at, row]) => cellOf(at, row)) };
  },
};

function cellOf(at: string, { versions, lock }: Row): PanelCell {
  const newest = versions.at(-1);
  const value = newest?.value;
  // For a growing list, the last elements are the most informative.
  const shown = Array.isArray(value) && value.length > 3 ? ['…', ...value.slice(-2)] : value;
  return {
    at,
    ...(newest === undefined ? {} : { epoch: newest.commit }),
    text: newest === undefined ? 'nothing yet' : JSON.stringify(shown).replaceAll('"…"', '…'),
    stage: lock === null ? 'decided' : 'held',
    content: '',
    counts: lock === null ? [] : [`locked by @${lock.start}`, `primary ${lock.primary.key}`],
  };
}

export const panels = { percolator: percolatorPanel };
