/** The conversation adapter for the ring store. */
import { erase } from '../../../sim/engine/index.ts';
import type { Table } from '../../../protocols/common/table.ts';
import { consistentHashing } from '../../../protocols/partitioning/ring-store/api.ts';
import { isMember } from '../../../protocols/partitioning/ring-store/membership.ts';
import type { Version } from '../../../protocols/partitioning/ring-store/messages.ts';
import { defaultOptions } from '../../../protocols/partitioning/ring-store/state.ts';
import type { StoreState } from '../../../protocols/partitioning/ring-store/state.ts';
import { entriesOf, tableChanges, withoutLog } from './tables.ts';

export const ringDialect = withoutLog<StoreState, Table<Version>>({
  protocol: (rules) => erase(consistentHashing(rules)),
  options: () => defaultOptions,
  numbers: { copies: 'copies', write_quorum: 'writeQuorum', read_quorum: 'readQuorum' },
  names: { members: (members) => ({ members }) },
  commands: ['join-ring', 'leave-ring'],
  timeout: 'gossip',
  summary: ({ ring, operations }) => {
    const members = Object.keys(ring).filter((node) => isMember(ring, node));
    const open = operations.map(({ client, sequence }) => `${client}/${sequence}`);
    return `ring=${members.join(',')} serves=${open.join(',')}`;
  },
  remember: ({ items }) => items.fork(),
  changes: (before, { items }) =>
    tableChanges(before, items, (key, now) =>
      now === null ? `gives ${key} up` : `holds ${key}=${JSON.stringify(now.value)}`,
    ),
  values: ({ items }) => entriesOf(items).map(([key, { value }]) => [key, value]),
});
