/** Sessions that outlive the broker: each change goes to a file, and a restart makes it again. */
import { Journal } from '../durable.ts';
import { Commits } from './commits.ts';

type Change = (...args: unknown[]) => Promise<unknown>;

/** Aedes' own memory of sessions, by the names of its methods. */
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
export function tellReleasesApart(persistence: Persistence): void {
  const update = persistence['outgoingUpdate'] as Change;
  persistence['outgoingUpdate'] = (client, given) => {
    const packet = given as { readonly cmd: string; readonly messageId: number };
    const release = { ...packet, brokerId: 'pubrel', brokerCounter: packet.messageId };
    return update.call(persistence, client, packet.cmd === 'pubrel' ? release : packet);
  };
}

export async function keepSessions(persistence: Persistence, path: string): Promise<Commits> {
  const records: Buffer[] = [];
  const commits = new Commits(new Journal(path, (record) => records.push(record)));
  const saved = records.flatMap(
    (record) => JSON.parse(record.toString(), reviveBytes) as [string, ...unknown[]][],
  );
  for (const [name, ...args] of saved) {
    // A change that was refused then is refused now.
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

/** A client is its name; the rest of it is a connection. */
const plain = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'id' in value && 'conn' in value
    ? { id: value.id }
    : value;

const reviveBytes = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'type' in value && value.type === 'Buffer'
    ? Buffer.from((value as unknown as { data: number[] }).data)
    : value;
