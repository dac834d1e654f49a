/** Causal consistency: a replica has an update's causes before it has the update. */
import type {
  Finding,
  Invariant,
  Monitor,
  Plain,
  World,
  WorldView,
} from '../../../sim/engine/index.ts';
import type { Table } from '../../common/index.ts';
import type { Item } from '../messages.ts';
import type { ConflictState } from '../state.ts';
import { ConfirmedReads } from './confirmed-reads.ts';
import { found, missingIn, observeChange, stateOf, type Before } from './replicas.ts';
import { plainKey } from '../../../invariants/history/index.ts';

export const causal: Invariant = {
  id: 'conflict-resolution/causal',
  title: 'a replica has the causes of every update it has, and no client ever sees an older state',
  source: 'Ahamad et al., Distributed Computing 1995; Terry et al., PDIS 1994',
  create: () => new CausesFirst(),
};

/** The requests that a replica has answered in one incarnation. */
interface Answered {
  readonly incarnation: number;
  readonly writes: ConflictState['writes'];
  readonly reads: ConflictState['seen'];
}

/** What a replica knew when it last answered a client. */
interface Session {
  readonly node: number;
  readonly incarnation: number;
  readonly items: Table<Item>;
}

/**
 * O(keys + clients) after a replica changes or answers. An update's causes are everything that its
 * replica had when it was made. A client has seen everything that its replica had when it answered.
 */
class CausesFirst implements Monitor {
  isVacuous = true;
  private reads = new ConfirmedReads();
  private replicas = new Map<number, Before>();
  private causes = new Map<string, Table<Item>>();
  private answers = new Map<number, Answered>();
  private sessions = new Map<string, Session>();

  afterEvent(world: World, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state === null) return null;
    this.reads.noteRequest(world, node, state);
    return this.ofUpdates(world, node) ?? this.ofAnswers(world, node, state);
  }

  afterClient(world: World): Finding | null {
    return this.reads.check(world, this.causes);
  }

  fork(): CausesFirst {
    const copy = new CausesFirst();
    copy.isVacuous = this.isVacuous;
    copy.reads = this.reads.fork();
    copy.replicas = new Map(this.replicas);
    copy.causes = new Map(this.causes);
    copy.answers = new Map(this.answers);
    copy.sessions = new Map(this.sessions);
    return copy;
  }

  private ofUpdates(world: WorldView, node: number): Finding | null {
    const isSameLife = this.replicas.get(node)?.incarnation === world.nodes[node]?.incarnation;
    const change = observeChange(world, node, this.replicas);
    if (change === null) return null;
    const { state, before } = change;
    for (const [key, { updates }] of state.items.entries()) {
      const known = before.get(key)?.updates ?? {};
      for (const [maker, count] of Object.entries(updates)) {
        if ((known[maker] ?? 0) >= count) continue;
        const id = `${key}/${maker}/${count}`;
        this.isVacuous = false;
        // A crash may have undone an earlier update with this number, and its causes.
        const causes = isSameLife && maker === state.self ? undefined : this.causes.get(id);
        if (causes === undefined) this.causes.set(id, before);
        const missing = causes === undefined ? null : missingIn(state.items, causes);
        if (missing === null) continue;
        const what = `update ${count} of ${key} by ${maker}`;
        return found(
          world,
          node,
          `has ${what}, but lacks updates of ${missing} that ${maker} had at that time`,
        );
      }
    }
    return null;
  }

  private ofAnswers(world: WorldView, node: number, state: ConflictState): Finding | null {
    const incarnation = world.nodes[node]?.incarnation ?? 0;
    const last = this.answers.get(node);
    this.answers.set(node, {
      incarnation,
      writes: state.writes.fork(),
      reads: { ...state.seen },
    });
    // Answers that are present when an incarnation starts were given before the restart.
    if (last?.incarnation !== incarnation) return null;
    for (const client of answeredSince(last, state)) {
      // A scenario or a search sends its own requests to any node, so they are no sticky session.
      if (client === 'script' && state.options.sessions === 'causal') continue;
      const session = this.sessions.get(client);
      // The last answer before a crash may never have been sent, because it waited for the disk.
      const isNewLife = session?.node === node && session.incarnation !== incarnation;
      const isJudged = session !== undefined && !isNewLife;
      const missing = isJudged ? missingIn(state.items, session.items) : null;
      if (missing !== null) {
        return found(
          world,
          node,
          `answers ${client}, but lacks updates of ${missing} that ${client} has already seen`,
        );
      }
      this.sessions.set(client, { node, incarnation, items: state.items.fork() });
    }
    return null;
  }
}

function answeredSince({ writes, reads }: Answered, state: ConflictState): Set<string> {
  // A fork copies the state, so its parts are compared by value.
  const written = [...state.writes.entries()].filter(
    ([client, one]) => writes.get(client)?.sequence !== one.sequence,
  );
  const read = Object.keys(state.seen).filter((name) => !isSame(reads[name], state.seen[name]));
  return new Set([
    ...written.map(([client]) => client),
    ...read.map((name) => name.slice(0, name.indexOf('/'))),
  ]);
}

function isSame(one: Plain | undefined, other: Plain = null): boolean {
  return one === other || (one !== undefined && plainKey(one) === plainKey(other));
}
