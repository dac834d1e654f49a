/** Observes a Raft run independently of the story: only from faults, states and messages. */
import type { Command, EventRecord, FaultAction, World } from '../../sim/engine/index.ts';
import type { RunObserver } from '../../sim/trace/run-scenario.ts';

interface Server {
  readonly role: string;
  readonly currentTerm: number;
  readonly votedFor: string | null;
  readonly commitIndex: number;
  readonly log: {
    readonly firstIndex: number;
    readonly lastIndex: number;
    at(index: number): { term: number; request: Asked | null };
  };
}

interface Asked {
  readonly client: string;
  readonly sequence: number;
  readonly command: Command;
}

/** An entry, at the time at which the first server learnt that it is committed. */
export interface Commit {
  readonly at: number;
  readonly node: string;
  readonly index: number;
  readonly term: number;
  readonly request: string | null;
}

/** From `at` on, these directed links (`n1>n2`) drop their messages. */
export interface Links {
  readonly at: number;
  readonly lost: ReadonlySet<string>;
  readonly cuts: number;
}

export class Witness implements RunObserver {
  readonly commits: Commit[] = [];
  readonly network: Links[] = [];
  /** The leader of each term, and all votes that were cast. */
  readonly leaders = new Map<number, string>();
  readonly votes = new Set<string>();
  /** `n1 at 970`, in milliseconds. */
  readonly stepDowns = new Set<string>();
  private readonly leading = new Set<string>();
  private readonly cuts = new Map<string, FaultAction>();
  private readonly known = new Map<string, number>();
  private readonly committed = new Set<string>();
  private world!: World;

  begin(world: World): void {
    this.world = world;
    this.network.push({ at: 0, lost: new Set(), cuts: 0 });
  }

  onFault(done: FaultAction): void {
    if ('skipped' in done) return;
    const { kind } = done;
    const name = (fault: FaultAction) => JSON.stringify({ ...fault, forUs: undefined });
    if (kind === 'partition' || kind === 'isolate' || kind === 'one-way') {
      this.cuts.set(name(done), done);
    } else if (kind !== 'end' || !this.cuts.delete(name(done['fault'] as FaultAction))) return;
    const lost = new Set([...this.cuts.values()].flatMap((cut) => this.lostIn(cut)));
    this.network.push({ at: this.world.now, lost, cuts: this.cuts.size });
  }

  afterEvent(_world: unknown, { at }: EventRecord): void {
    for (const { id, state } of this.world.nodes) {
      const server = state as Server | null;
      if (server === null) {
        this.known.delete(id);
        this.leading.delete(id);
        continue;
      }
      const { role, currentTerm, votedFor, commitIndex, log } = server;
      if (votedFor !== null) this.votes.add(`${id} for ${votedFor} in ${currentTerm}`);
      if (role === 'leader') {
        this.leaders.set(currentTerm, id);
        this.leading.add(id);
      } else if (this.leading.delete(id)) this.stepDowns.add(`${id} at ${Math.round(at / 1000)}`);
      const from = Math.max(log.firstIndex, (this.known.get(id) ?? 0) + 1);
      for (let index = from; index <= commitIndex; index++) this.commit(at, id, index, log);
      this.known.set(id, commitIndex);
    }
  }

  private commit(at: number, node: string, index: number, log: Server['log']): void {
    const { term, request } = log.at(index);
    const name = `${index}/${term}`;
    if (this.committed.has(name)) return;
    this.committed.add(name);
    const asked = request === null ? null : `${request.client}/${request.sequence}`;
    this.commits.push({ at, node, index, term, request: asked });
  }

  private lostIn(cut: FaultAction): string[] {
    const { nodeIds } = this.world;
    const pairs = nodeIds.flatMap((from) => nodeIds.map((to) => [from, to] as const));
    const isLost = ([from, to]: readonly [string, string]) => {
      if (from === to) return false;
      if (cut.kind === 'one-way') {
        return (cut['from'] as string[]).includes(from) && (cut['to'] as string[]).includes(to);
      }
      if (cut.kind === 'isolate')
        return [from, to].some((one) => (cut['nodes'] as string[]).includes(one));
      const side = (node: string) =>
        (cut['sides'] as string[][]).findIndex((one) => one.includes(node));
      return side(from) >= 0 && side(to) >= 0 && side(from) !== side(to);
    };
    return pairs.filter(isLost).map(([from, to]) => `${from}>${to}`);
  }
}
