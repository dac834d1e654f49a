/** Invariants of delivery order: Hadzilacos and Toueg, TR 94-1425, 1994, §3. */
import type { Finding, Invariant, Monitor, WorldView } from '../../../sim/engine/index.ts';
import type { Counts, Post } from '../messages.ts';
import type { BroadcastState } from '../state.ts';
import { deliveredBy, firstNewPlace, idOf, type Examined } from './posts.ts';

export const fifoOrder: Invariant = {
  id: 'broadcast/fifo-order',
  title: "a node delivers an author's posts in the order in which they were made",
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.2',
  create: () => new Context((before, { author }) => before.filter((one) => one.author === author)),
};

export const causalOrder: Invariant = {
  id: 'broadcast/causal-order',
  title: 'a node delivers a post only after every post that its author had seen',
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.3; Lamport 1978 (happened before)',
  create: () => new Context((before) => before),
};

export const totalOrder: Invariant = {
  id: 'broadcast/total-order',
  title: 'all nodes deliver the same posts in the same order',
  source: 'Hadzilacos and Toueg, TR 94-1425, §3.4',
  create: () => new SameOrder(),
};

/** A node's last observed progress. */
interface Before {
  readonly posted: number;
  readonly delivered: number;
  readonly incarnation: number;
  /** By author: a lower bound on the prefix of posts that the node has delivered. */
  readonly reached: Counts;
}

/** The posts that must precede a post, and each author's highest number among them. */
interface Needed {
  readonly posts: readonly Post[];
  readonly highest: readonly (readonly [author: string, number: number])[];
}

/**
 * Records what each author had seen, independently of what its posts claim. Costs O(posts) per new
 * post, and O(authors) per delivery unless the numbers suggest a violation.
 */
class Context implements Monitor {
  /** Until a node delivers a post that others must precede. */
  isVacuous = true;
  private readonly relevant: (before: readonly Post[], post: Post) => readonly Post[];
  /** Indexed by post id. */
  private contexts = new Map<string, Needed>();
  private looked = new Map<number, Before>();

  constructor(relevant: (before: readonly Post[], post: Post) => readonly Post[]) {
    this.relevant = relevant;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    const { state = null, id: name = '', incarnation = 0 } = world.nodes[node] ?? {};
    if (state === null) return null;
    const { posted, delivered, waiting } = state as BroadcastState;
    const before = this.looked.get(node) ?? { posted: 0, delivered: 0, incarnation, reached: {} };
    // A crash may undo deliveries.
    const isIntact = before.incarnation === incarnation && before.delivered <= delivered.length;
    let reached = isIntact
      ? before.reached
      : delivered.slice(0, before.delivered).reduce(reach, {});
    if (posted > before.posted) {
      const own = [...delivered, ...waiting].filter(({ author }) => author === name);
      const latest = own.find(({ number }) => number === posted);
      const seen = [...delivered.slice(0, before.delivered), ...own].filter(
        (one) => one !== latest,
      );
      if (latest !== undefined)
        this.contexts.set(idOf(latest), neededOf(this.relevant(seen, latest)));
    }
    let finding: Finding | null = null;
    for (let place = before.delivered; place < delivered.length; place++) {
      const post = delivered[place] as Post;
      const { posts = [], highest = [] } = this.contexts.get(idOf(post)) ?? {};
      if (posts.length > 0) this.isVacuous = false;
      if (highest.some(([author, number]) => (reached[author] ?? 0) < number)) {
        const earlier = new Set(delivered.slice(0, place).map(idOf));
        const missing = posts.find((one) => !earlier.has(idOf(one)));
        if (missing !== undefined) finding ??= tooEarly(world, name, post, missing);
      }
      reached = reach(reached, post);
    }
    this.looked.set(node, { posted, delivered: delivered.length, incarnation, reached });
    return finding;
  }

  fork(): Context {
    const copy = new Context(this.relevant);
    copy.isVacuous = this.isVacuous;
    copy.contexts = new Map(this.contexts);
    copy.looked = new Map(this.looked);
    return copy;
  }
}

function reach(reached: Counts, { author, number }: Post): Counts {
  return number === (reached[author] ?? 0) + 1 ? { ...reached, [author]: number } : reached;
}

function neededOf(posts: readonly Post[]): Needed {
  const highest = new Map<string, number>();
  for (const { author, number } of posts) {
    // A Byzantine node may send a number that counting never reaches.
    const counted = Number.isInteger(number) && number > 0 ? number : Infinity;
    if (counted > (highest.get(author) ?? 0)) highest.set(author, counted);
  }
  return { posts, highest: [...highest] };
}

function tooEarly(world: WorldView, name: string, post: Post, missing: Post): Finding {
  const [said, before] = [JSON.stringify(post.text), JSON.stringify(missing.text)];
  return {
    message: `${name} delivers ${said} from ${post.author} before ${before} from ${missing.author}`,
    facts: [
      { text: `${post.author} had seen ${before} when it posted ${said}`, node: post.author },
      { text: `${name} delivers ${said} without it`, node: name, event: world.eventIndex },
    ],
  };
}

/** O(nodes) per delivery. */
class SameOrder implements Monitor {
  /** Until two nodes have delivered two posts each. */
  isVacuous = true;
  private examined: Examined = new Map();

  afterEvent(world: WorldView, node: number): Finding | null {
    const own = deliveredBy(world, node);
    const first = firstNewPlace(this.examined, world, node);
    for (let other = 0; first < own.length && other < world.nodes.length; other++) {
      const theirs = other === node ? [] : deliveredBy(world, other);
      for (let place = first; place < Math.min(own.length, theirs.length); place++) {
        if (place > 0) this.isVacuous = false;
        if (idOf(own[place] as Post) === idOf(theirs[place] as Post)) continue;
        return inOtherOrder(world, [other, node], place);
      }
    }
    return null;
  }

  fork(): SameOrder {
    const copy = new SameOrder();
    copy.isVacuous = this.isVacuous;
    copy.examined = new Map(this.examined);
    return copy;
  }
}

function inOtherOrder(world: WorldView, nodes: readonly number[], place: number): Finding {
  const facts = nodes.map((one) => {
    const name = world.nodeIds[one] ?? '';
    const text = JSON.stringify(deliveredBy(world, one)[place]?.text);
    return { text: `${name} delivers ${text} as number ${place + 1}`, node: name };
  });
  return { message: facts.map(({ text }) => text).join(', '), facts };
}
