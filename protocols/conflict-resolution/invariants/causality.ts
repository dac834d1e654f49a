/** Causal consistency of replicas that merge: causes are known before what they led to. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Table } from '../../common/index.ts';
import type { Item } from '../messages.ts';
import type { ConflictState } from '../state.ts';
import { changeOf, includes, stateOf, type Before } from './replicas.ts';
import { nodeIdOf } from '../../../invariants/index.ts';

export const causal: Invariant = {
  id: 'conflict-resolution/causal',
  title: 'whoever has an update has its causes, and no client meets a replica that knows less',
  source: 'Ahamad et al., Distributed Computing 1995; Terry et al., PDIS 1994',
  create: () => new CausesFirst(),
};

/** Whom a replica has answered, in one of its lives. */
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
 * O(keys + clients) after an event at a replica that has changed or answered. What a replica knew
 * when it made an update counts as its causes, and what it knew when it answered as seen.
 */
class CausesFirst implements Monitor {
  private replicas = new Map<number, Before>();
  private causes = new Map<string, Table<Item>>();
  private answers = new Map<number, Answered>();
  private sessions = new Map<string, Session>();

  afterEvent(world: WorldView, node: number): Finding | null {
    const state = stateOf(world, node);
    if (state === null) return null;
    return this.ofUpdates(world, node) ?? this.ofAnswers(world, node, state);
  }

  fork(): CausesFirst {
    const copy = new CausesFirst();
    copy.replicas = new Map(this.replicas);
    copy.causes = new Map(this.causes);
    copy.answers = new Map(this.answers);
    copy.sessions = new Map(this.sessions);
    return copy;
  }

  private ofUpdates(world: WorldView, node: number): Finding | null {
    const change = changeOf(world, node, this.replicas);
    if (change === null) return null;
    const { state, before } = change;
    for (const [key, { updates }] of state.items.entries()) {
      const known = before.get(key)?.updates ?? {};
      for (const [maker, count] of Object.entries(updates)) {
        if ((known[maker] ?? 0) >= count) continue;
        const id = `${key}/${maker}/${count}`;
        const causes = this.causes.get(id);
        if (causes === undefined) this.causes.set(id, before);
        const missing = causes === undefined ? null : missingIn(state.items, causes);
        if (missing === null) continue;
        const what = `update ${count} of ${key} by ${maker}`;
        return found(world, node, `has ${what}, and lacks what ${maker} knew of ${missing} then`);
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
    // What is there when a life begins was answered before.
    if (last?.incarnation !== incarnation) return null;
    for (const client of answeredSince(last, state)) {
      const session = this.sessions.get(client);
      // The last answer of a life that has ended may never have left: the disk comes first.
      const isNewLife = session?.node === node && session.incarnation !== incarnation;
      const isJudged = session !== undefined && !isNewLife;
      const missing = isJudged ? missingIn(state.items, session.items) : null;
      if (missing !== null) {
        return found(world, node, `answers ${client}, and lacks what ${client} met of ${missing}`);
      }
      this.sessions.set(client, { node, incarnation, items: state.items.fork() });
    }
    return null;
  }
}

function answeredSince({ writes, reads }: Answered, state: ConflictState): Set<string> {
  const written = [...state.writes.entries()].filter(([client, one]) => writes.get(client) !== one);
  const read = Object.keys(state.seen).filter((name) => reads[name] !== state.seen[name]);
  return new Set([
    ...written.map(([client]) => client),
    ...read.map((name) => name.slice(0, name.indexOf('/'))),
  ]);
}

/** A key of which something is not there; null: all is. */
function missingIn(items: Table<Item>, wanted: Table<Item>): string | null {
  for (const [key, { updates }] of wanted.entries()) {
    if (!includes(items.get(key)?.updates, updates)) return key;
  }
  return null;
}

function found(world: WorldView, node: number, what: string): Finding {
  const name = nodeIdOf(world, node);
  return {
    message: `${name} ${what}`,
    facts: [{ text: `${name} ${what}`, node: name, event: world.eventIndex }],
  };
}
