/** The table of all commands, by name. */
import type { Commands } from '../server.ts';
import { configCommands } from './config.ts';
import { connection } from './connection.ts';
import { keys } from './keys.ts';
import { scripting } from './scripting.ts';
import { serverCommands } from './server.ts';
import { hashes } from './hashes.ts';
import { lists } from './lists.ts';
import { sets } from './sets.ts';
import { sortedSetGroups } from './sorted-set-groups.ts';
import { sortedSets } from './sorted-sets.ts';
import { streams } from './streams.ts';
import { streamGroups } from './stream-groups.ts';
import { streamClaims } from './stream-claims.ts';
import { replicationCommands } from './replication.ts';
import { bits } from './bits.ts';
import { sorting } from './sort.ts';
import { strings } from './strings.ts';
import { subscriptions } from './subscriptions.ts';
import { transactions } from './transactions.ts';

export const commands: Commands = {
  ...configCommands,
  ...connection,
  ...keys,
  ...scripting,
  ...serverCommands,
  ...hashes,
  ...lists,
  ...sets,
  ...sortedSetGroups,
  ...sortedSets,
  ...streams,
  ...streamGroups,
  ...streamClaims,
  ...replicationCommands,
  ...bits,
  ...sorting,
  ...strings,
  ...subscriptions,
  ...transactions,
};
