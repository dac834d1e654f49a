/** The conversation adapter for two-phase commit over Raft groups. */
import { erase, type Plain } from '../../../sim/engine/index.ts';
import type { Machine } from '../../../protocols/common/state-machine.ts';
import { defaultOptions as raftOptions } from '../../../protocols/raft/options.ts';
import { commitOverRaft } from '../../../protocols/transactions/replicated/api.ts';
import type {
  ReplicatedOptions,
  ReplicatedState,
} from '../../../protocols/transactions/replicated/state.ts';
import { placementOf, withoutLog } from './tables.ts';

export const replicatedDialect = withoutLog<ReplicatedState, readonly string[]>({
  protocol: (rules) => erase(commitOverRaft(rules)),
  // Each group is one node. Raft's own conversations cover replication.
  options: (): ReplicatedOptions => ({
    groups: [
      { name: 'g1', members: ['n1'] },
      { name: 'g2', members: ['n2'] },
    ],
    placement: {},
    inner: { g1: { ...raftOptions }, g2: { ...raftOptions } },
    patience: 1,
    attempts: 2,
    backoffMs: 10,
  }),
  names: { placement: placementOf },
  timeout: 'backoff',
  summary: ({ transactions }) => {
    const open = transactions.map(
      ({ id, client, sequence, phase }) => `${id}(${client}/${sequence}):${phase}`,
    );
    return `coordinates=${open.join(',')}`;
  },
  remember: valuesOf,
  changes: (before, state) => valuesOf(state).filter((value) => !before.includes(value)),
  values: (state) => entriesOf(state),
});

/** Rows and records of transactions in the groups of this node. */
function entriesOf({ groups }: ReplicatedState): (readonly [string, Plain])[] {
  return Object.values(groups).flatMap((group) => {
    const { machine } = group as { readonly machine: Machine };
    return machine.snapshot().values;
  });
}

function valuesOf(state: ReplicatedState): readonly string[] {
  return entriesOf(state).map(([key, value]) => `holds ${key}=${JSON.stringify(value)}`);
}
