/** The checks behind `expectOnce` and `expectStored` of a client. They judge what it has noted. */
import { readFileSync } from 'node:fs';
import { withoutValues } from '../../../../engine/index.ts';
import type { Finding, Invariant, Monitor, NodeView, World } from '../../../../engine/index.ts';
import { DATA_NOTE, type DataNote } from '../../../node/index.ts';
import { isCalm } from '../hangs.ts';
import { lateUs, recoveryUs } from '../progress.ts';
import { seconds, stateOf } from './monitor.ts';

abstract class DataMonitor implements Monitor {
  /** By node: how many of its reports were read. Replaced, never changed: forks share it. */
  private read: ReadonlyMap<number, number> = new Map();

  afterEvent(world: World, index: number): Finding | null {
    const node = world.nodes[index] as NodeView;
    const reports = stateOf(node)?.reports;
    const count = this.read.get(index) ?? 0;
    if (reports === undefined || reports.version === count) return null;
    this.read = new Map(this.read).set(index, reports.version);
    for (const [kind, name, note] of reports.since(count)) {
      const isOurs = kind === 'note' && name === DATA_NOTE;
      const finding = isOurs ? this.judge(note as DataNote, node.id, world) : null;
      if (finding !== null) return finding;
    }
    return null;
  }

  protected abstract judge(note: DataNote, client: string, world: World): Finding | null;

  fork(): this {
    return Object.assign(Object.create(Object.getPrototypeOf(this) as object) as this, this);
  }
}

const REFUSALS = [400, 403, 409, 422];
/** A service may refuse a duplicate only for a short while, as a guard against double clicks. */
const AT_ONCE_MS = 1000;

/** After a fault, a service may rightly have forgotten the first request, or skip its guard. */
class NoDuplicate extends DataMonitor {
  judged = false;

  protected judge(note: DataNote, client: string, world: World): Finding | null {
    if (note.kind !== 'burst' || world.lastFault !== null || note.tookMs > AT_ONCE_MS) return null;
    this.judged = true;
    const { text, statuses, inTurn } = note;
    if (inTurn === null || !REFUSALS.includes(inTurn)) return null;
    return {
      message:
        `${text} succeeds twice when it is sent twice at once (${statuses.join(' and ')}), ` +
        `although it gets ${inTurn} when it is repeated afterwards`,
      facts: [{ text: `${client} sent the requests`, node: client, event: world.eventIndex }],
    };
  }
}

interface Reader {
  /** When its latest sweep began, and when its latest finished one did. */
  readonly beganAt: number;
  readonly sweptAt: number;
  readonly found: number;
  readonly isComplete: boolean;
  /** Since when each path has been missing. */
  readonly missing: ReadonlyMap<string, number>;
}

const calmSince = ({ lastFaultAt, readyAt }: World) => Math.max(lastFaultAt, readyAt);

class NoLostWrite extends DataMonitor {
  judged = false;
  private readers: ReadonlyMap<string, Reader> = new Map();

  protected judge(note: DataNote, client: string, world: World): Finding | null {
    if (note.kind === 'burst') return null;
    const { now } = world;
    const before = this.readers.get(client) ?? {
      beganAt: now,
      sweptAt: -1,
      found: 0,
      isComplete: false,
      missing: new Map<string, number>(),
    };
    if (note.kind === 'sweep') {
      this.readers = new Map(this.readers).set(client, { ...before, beganAt: now });
      return null;
    }
    const { beganAt } = before;
    const missing = new Map(note.lost.map((path) => [path, before.missing.get(path) ?? now]));
    const { found, isComplete } = note;
    const reader = { beganAt, sweptAt: beganAt, found, isComplete, missing };
    this.readers = new Map(this.readers).set(client, reader);
    const [path] = [...missing].find(([, since]) => beganAt - since >= recoveryUs(world) / 3) ?? [];
    if (path === undefined || !isCalm(world) || beganAt - calmSince(world) < lateUs(world))
      return null;
    const when = world.lastFault === null ? 'the start' : 'the last fault';
    const late = `${seconds(lateUs(world))} after ${when}`;
    return {
      message: `a confirmed write is lost: ${late}, GET ${path} finds nothing, unlike older ones`,
      // The last part names the record, which need not have a digit.
      key: withoutValues(`GET ${path.replace(/[^/]*$/, '#')}`),
      facts: [{ text: `${client} expects ${path}`, node: client, event: world.eventIndex }],
    };
  }

  private isOpen({ sweptAt, missing }: Reader, world: World): boolean {
    return missing.size > 0 || sweptAt < world.lastFaultAt;
  }

  overtimeUntil(world: World): number {
    const isOpen = [...this.readers.values()].some((one) => this.isOpen(one, world));
    return isOpen && isCalm(world) ? calmSince(world) + recoveryUs(world) : 0;
  }

  atEnd(world: World): null {
    const readers = [...this.readers.values()];
    this.judged =
      isCalm(world) &&
      readers.some(({ found }) => found > 1) &&
      // What it could not read may have expired, or may be lost.
      readers.every((one) => one.isComplete && !this.isOpen(one, world));
    return null;
  }
}

export const DATA_CHECKS = [
  ['expectOnce', 'no-duplicate', 'a duplicate does not succeed when sent at once', NoDuplicate],
  ['expectStored', 'no-lost-write', 'a confirmed resource can still be read', NoLostWrite],
] as const;

/** The checks that a client with these files uses. Other tests should not list them as untested. */
export function dataChecks(files: readonly string[]): Invariant[] {
  const texts = files.map((file) => readFileSync(file, 'utf8'));
  return DATA_CHECKS.filter(([call]) => texts.some((text) => text.includes(call))).map(
    ([call, name, title, Check]) => ({
      id: `service/${name}`,
      title,
      source: `\`${call}\` of the client`,
      create: () => new Check(),
    }),
  );
}
