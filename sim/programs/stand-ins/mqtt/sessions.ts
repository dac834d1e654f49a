/** Persistent MQTT sessions: each change is written to a journal, which a restart replays. */
import { Journal } from '../durable.ts';
import { Commits } from './commits.ts';

type Change = (...args: unknown[]) => Promise<unknown>;

/** Aedes' in-memory session store, as a record of its methods. */
export type Persistence = Record<string, Change>;

const changes = [
  'storeRetained',
  'addSubscriptions',
  'removeSubscriptions',
  'cleanSubscriptions',
  'outgoingEnqueue',
  'outgoingEnqueueCombi',
  'outgoingUpdate',
  'outgoingClearMessageId',
  'incomingStorePacket',
  'incomingDelPacket',
  'cleanIncoming',
];

/**
 * Aedes finds a stored packet by `brokerId` and `brokerCounter`. A PUBREL has neither, so a second
 * one would overwrite the first, whose message is then never released to the client.
 */
export function distinguishReleases(persistence: Persistence): void {
  const update = persistence['outgoingUpdate'] as Change;
  persistence['outgoingUpdate'] = (client, given) => {
    const packet = given as { readonly cmd: string; readonly messageId: number };
    const release = { ...packet, brokerId: 'pubrel', brokerCounter: packet.messageId };
    return update.call(persistence, client, packet.cmd === 'pubrel' ? release : packet);
  };
}

export async function persistSessions(persistence: Persistence, path: string): Promise<Commits> {
  const records: Buffer[] = [];
  const commits = new Commits(new Journal(path, (record) => records.push(record)));
  const saved = records.flatMap(
    (record) => JSON.parse(record.toString(), reviveBytes) as [string, ...unknown[]][],
  );
  for (const [name, ...args] of saved) {
    // A change that failed originally fails again during the replay.
    await persistence[name]?.(...args).catch(() => undefined);
  }
  for (const name of changes) {
    const change = persistence[name];
    if (change === undefined) throw new Error(`aedes has no ${name} any more`);
    persistence[name] = (...args) => {
      commits.add(JSON.stringify([name, ...args.map(plain)]));
      return change.apply(persistence, args);
    };
  }
  return commits;
}

/** Only a client's id is saved. Its other fields belong to the connection. */
const plain = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'id' in value && 'conn' in value
    ? { id: value.id }
    : value;

const reviveBytes = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'type' in value && value.type === 'Buffer'
    ? Buffer.from((value as unknown as { data: number[] }).data)
    : value;
