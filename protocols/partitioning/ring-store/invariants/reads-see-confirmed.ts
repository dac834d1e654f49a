/** With R + W > N, a read meets a copy of every write that was confirmed before it. */
import type { Finding, Invariant, Monitor, Plain } from '../../../../sim/engine/index.ts';
import type { World, WorldView } from '../../../../sim/engine/index.ts';
import { historyOf, type ClientHistory } from '../../../../sim/history/index.ts';
import { hasLostSyncedData } from '../../../../invariants/index.ts';
import { Table } from '../../../common/index.ts';
import type { Membership } from '../membership.ts';
import type { Version } from '../messages.ts';
import type { StoreOptions, StoreState } from '../state.ts';
import { isLater, sizeOf, stateOf } from './nodes.ts';

export const readsSeeConfirmed: Invariant = {
  id: 'consistent-hashing/reads-see-confirmed',
  title:
    'with R + W > N and until the ring changes, a read returns the newest confirmed version, or ' +
    'a later one',
  source: 'DeCandia et al. 2007, §4.5',
  // Most runs change the ring, or have smaller quorums.
  isOnDemand: true,
  create: () => new ReadsSeeConfirmed(),
};

type Operation = ClientHistory[number];

/** The first and the last of the versions that one value of a key has had. */
type Versions = { readonly oldest: Version; readonly newest: Version };

/** O(new writes) after an event; O(operations × log operations) when a run stops. */
class ReadsSeeConfirmed implements Monitor {
  judged = false;
  /** By key and value. */
  private versions = new Table<Versions>();
  /** By node: the writes that it coordinated, as they were last seen. */
  private seen = new Map<number, StoreState['writes']>();
  private firstRing: Membership | null = null;
  /** The event at which a node first joined or left. */
  private changedAt = Infinity;

  afterEvent(world: WorldView, node: number): null {
    const state = stateOf(world, node);
    if (state === null || this.changedAt < Infinity) return null;
    const { ring, writes } = state;
    this.firstRing ??= ring;
    if (ring !== this.firstRing) this.changedAt = world.eventIndex;
    const before = this.seen.get(node);
    if (before?.version === writes.version) return null;
    this.seen.set(node, writes.fork());
    for (const [, { key, version }] of writes.entriesNotIn(before)) this.note(key, version);
    return null;
  }

  atStop(world: WorldView): Finding | null {
    if (!this.quorumsMeet(world) || hasLostSyncedData((world as World).struck)) return null;
    const done = historyOf(world).filter(
      ({ outcome, completeEvent = Infinity }) => outcome === 'ok' && completeEvent < this.changedAt,
    );
    // A write counts from its end, and a read from its start.
    const timeOf = ({ input, invokedAt, completedAt }: Operation): number =>
      input.type === 'put' ? (completedAt ?? Infinity) : invokedAt;
    const confirmed = new Map<Plain | undefined, Version>();
    for (const operation of done.toSorted((a, b) => timeOf(a) - timeOf(b))) {
      const { type, key, value } = operation.input;
      const known = confirmed.get(key);
      if (type === 'put') {
        const version = this.versions.get(nameOf(key, value))?.oldest;
        if (version && (known === undefined || isLater(version, known)))
          confirmed.set(key, version);
      } else if (known !== undefined) {
        this.judged = true;
        const version = this.versions.get(nameOf(key, operation.output))?.newest;
        if (version === undefined || isLater(known, version)) return staleRead(operation, known);
      }
    }
    return null;
  }

  fork(): ReadsSeeConfirmed {
    const copy = Object.assign(new ReadsSeeConfirmed(), this);
    copy.versions = this.versions.fork();
    copy.seen = new Map(this.seen);
    return copy;
  }

  private note(key: string, version: Version): void {
    const name = nameOf(key, version.value);
    const { oldest = version, newest = version } = this.versions.get(name) ?? {};
    this.versions.set(name, {
      oldest: isLater(oldest, version) ? version : oldest,
      newest: isLater(version, newest) ? version : newest,
    });
  }

  private quorumsMeet({ options }: WorldView): boolean {
    const { copies, readQuorum, writeQuorum } = options as StoreOptions;
    return readQuorum + writeQuorum > Math.min(copies, sizeOf(this.firstRing ?? {}));
  }
}

function nameOf(key: Plain | undefined, value: Plain | undefined): string {
  return JSON.stringify([key, value]);
}

function staleRead({ client, input, output, completeEvent }: Operation, known: Version): Finding {
  const key = JSON.stringify(input['key']);
  const read = `${client} reads ${JSON.stringify(output)} from ${key}`;
  const written = `${known.node} had confirmed the later value ${JSON.stringify(known.value)}`;
  return {
    message: `${read}, although ${written}`,
    facts: [
      { text: written, node: known.node },
      { text: read, ...(completeEvent !== undefined && { event: completeEvent }) },
    ],
  };
}
