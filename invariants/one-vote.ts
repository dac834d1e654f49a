/** `consensus/one-vote`: a correct replica never equivocates, not even across a restart. */
import { exactText, finish, hashPlain, isMapping, ModuleError } from '../sim/engine/index.ts';
import type {
  Finding,
  Invariant,
  Monitor,
  NodeView,
  World,
  WorldView,
} from '../sim/engine/index.ts';
import { contentKey } from './history/index.ts';
import { hasLostSyncedData } from './nodes.ts';
import type { VoteSource } from './voting/index.ts';

export const oneVote = {
  id: 'consensus/one-vote',
  kind: 'always',
  title: 'a replica never sends two different votes of one kind for one view and position',
  source: 'Castro and Liskov, OSDI 1999, §4.2; Buchman, Kwon and Milosevic, Algorithm 1',
  correctOnly: true,
} as const;

export function oneVoteOf(source: VoteSource): Invariant {
  return { ...oneVote, create: () => new OneVote(source) };
}

interface Vote {
  /** Equal for votes that may differ only in their value. */
  readonly slot: string;
  readonly key: string;
  /** As in `view 2, height 1`. */
  readonly place: string;
  readonly text: string;
  readonly event: number;
  readonly incarnation: number;
}

/** Replaced, never changed. */
interface Voter {
  readonly incarnation: number;
  /** How many votes it has listed since its start, and the last of them. */
  readonly listed: number;
  readonly last: string | null;
  /** A crash takes these back: the replica has an open write, or has sent nothing since. */
  readonly leaving: readonly Vote[];
  readonly hasSent: boolean;
  readonly sent: readonly Vote[];
}

const NEW_VOTER: Voter = {
  incarnation: -1,
  listed: 0,
  last: null,
  leaving: [],
  hasSent: false,
  sent: [],
};
/** The votes of each replica that are remembered. */
const REMEMBERED = 256;
const FORM = 'a list of { view, value }, with fields such as `type` and `height` if those differ';

class OneVote implements Monitor {
  /** A replica has sent a vote. */
  judged = false;
  private readonly source: VoteSource;
  private voters: Voter[] = [];

  constructor(source: VoteSource) {
    this.source = source;
  }

  afterEvent(world: WorldView, index: number): Finding | null {
    try {
      return this.follow(world as World, index);
    } catch (error) {
      // A replica may copy a malformed lie into its vote. The engine makes a warning of that.
      if (!(world as World).adversary?.doubtfulLie || !(error instanceof ModuleError)) throw error;
      return { message: error.message, facts: [] };
    }
  }

  fork(): OneVote {
    return Object.assign(new OneVote(this.source), this, { voters: this.voters.slice() });
  }

  hash(place = (node: number): number => node): number {
    const partsOf = (votes: readonly Vote[]) => votes.map(({ slot, key }) => [slot, key]);
    return this.voters.reduce((sum, { leaving, hasSent, sent }, node) => {
      const parts = [partsOf(leaving), hasSent, partsOf(sent)];
      return (sum + finish(hashPlain(place(node), parts))) | 0;
    }, 0);
  }

  private follow(world: World, index: number): Finding | null {
    const node = world.nodes[index] as World['nodes'][number];
    const observed = node.state && this.source.observe(node.state, world);
    if (node.state === null || observed === null) return null;
    const known = this.voters[index] ?? NEW_VOTER;
    const { incarnation } = node;
    const isRestart = known.incarnation !== incarnation;
    const before = isRestart ? { ...NEW_VOTER, incarnation, sent: known.sent } : known;
    const { votes } = observed;
    if (!Array.isArray(votes)) throw this.refusal('votes', votes);
    if (!isRestart && votes.length === before.listed && before.leaving.length === 0) return null;
    if (before.listed > 0 && contentKey(votes[before.listed - 1]) !== before.last) {
      throw this.mistake("votes has lost a vote; list all since the node's start, oldest first");
    }
    const fresh = votes.slice(before.listed).map((one) => this.voteOf(one, world, node));
    // A replica may take back a vote that it could not store.
    const leaving = node.disk.refusal ? [] : [...before.leaving, ...fresh];
    const hasSent = node.sentAt === world.eventIndex || (before.hasSent && fresh.length === 0);
    const isBusy = node.isWriting || this.source.isWorking(node.state);
    const now = { ...before, listed: votes.length, last: contentKey(votes.at(-1) ?? null) };
    if (isBusy) {
      this.voters[index] = { ...now, leaving, hasSent };
      return null;
    }
    const sent = hasSent ? [...before.sent, ...leaving] : before.sent;
    this.voters[index] = { ...now, leaving: [], hasSent: false, sent: sent.slice(-REMEMBERED) };
    this.judged ||= sent.length > 0;
    for (const second of hasSent ? leaving : []) {
      const first = sent.find(({ slot }) => slot === second.slot);
      if (first === undefined || first.key === second.key) continue;
      if (first.incarnation === incarnation || !hasLostSyncedData(world.struck, node.id)) {
        return findingOf(node.id, first, second);
      }
    }
    return null;
  }

  /** Any other field may tell two positions or kinds apart, whatever its name. */
  private voteOf(given: unknown, { eventIndex: event }: World, { incarnation }: NodeView): Vote {
    const { value, signature: _, ...others } = isMapping(given) ? given : {};
    const [slot, key] = [contentKey(others), value === undefined ? null : contentKey(value)];
    if (!Number.isFinite(others['view']) || slot === null || key === null) {
      throw this.refusal('a vote', given);
    }
    const place = Object.entries(others).map(([name, one]) => `${name} ${exactText(one)}`);
    return { slot, key, place: place.join(', '), text: exactText(value), event, incarnation };
  }

  private refusal(what: string, given: unknown): Error {
    return this.mistake(
      `${what} is ${given === undefined ? 'missing' : exactText(given)}, expected ${FORM}`,
    );
  }

  private mistake(text: string): Error {
    return this.source.mistake(`for ${oneVote.id}, ${text}`);
  }
}

function findingOf(node: string, first: Vote, second: Vote): Finding {
  const hasRestarted = first.incarnation !== second.incarnation;
  const when = hasRestarted ? ', after a restart,' : '';
  return {
    key: hasRestarted ? 'second vote after a restart' : 'second vote',
    message: `${node} votes for ${first.text} and${when} for ${second.text} (${first.place})`,
    facts: [first, second].map(({ text, place, event }) => ({
      text: `${node} votes for ${text} (${place})`,
      node,
      event,
    })),
  };
}
