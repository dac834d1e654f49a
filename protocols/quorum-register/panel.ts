/** The register's viewer panel: each replica's version of each key. */
import type { Panel } from '../../sim/engine/index.ts';
import type { Version } from './messages.ts';

interface Traced {
  readonly registers: Readonly<Record<string, Version>>;
}

export const registerPanel: Panel = {
  columns: 'key',
  legend: 'The version that each replica holds. ≠ marks keys on which replicas differ.',
  symbols: { '1 by n1': 'the value 1, written through n1', '#1': 'its version' },
  leadFields: [],
  lead: () => ({ role: '', epoch: -1, leads: false }),
  epochText: (epoch) => `#${epoch}`,
  row(state) {
    const { registers } = state as Traced;
    const cells = Object.entries(registers).map(
      ([at, { counter, node, value }]) =>
        ({
          at,
          epoch: counter,
          text: `${JSON.stringify(value)} by ${node}`,
          stage: 'held',
          content: `${counter} ${node}`,
        }) as const,
    );
    return { cells };
  },
};

export const panels = { 'quorum-register': registerPanel };
