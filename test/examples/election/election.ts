/** The leader election of Raft, as an ordinary class. It knows nothing of Schism. */

export interface Saved {
  term: number;
  votedFor: string | null;
}

export interface RequestVote {
  type: 'RequestVote';
  term: number;
}

interface Config {
  id: string;
  peers: string[];
  transport: { request(to: string, message: RequestVote): Promise<{ granted: boolean }> };
  storage: { load(): Promise<Saved | null>; save(state: Saved): Promise<void> };
}

export class Election {
  role = 'follower';
  term: number;
  #votedFor: string | null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #config: Config;

  static async start(config: Config): Promise<Election> {
    return new Election(config, await config.storage.load());
  }

  private constructor(config: Config, saved: Saved | null) {
    this.#config = config;
    this.term = saved?.term ?? 0;
    this.#votedFor = saved?.votedFor ?? null;
    this.#resetTimer();
  }

  async onRequestVote(from: string, { term }: RequestVote): Promise<{ granted: boolean }> {
    if (term > this.term) {
      this.term = term;
      this.role = 'follower';
      this.#votedFor = null;
      this.#resetTimer();
    }
    if (term < this.term || (this.#votedFor ?? from) !== from) return { granted: false };
    // To see a failure, swap the next two lines.
    this.#votedFor = from;
    await this.#config.storage.save({ term, votedFor: from });
    return { granted: true };
  }

  #resetTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#campaign(), 150 + Math.random() * 150);
  }

  async #campaign(): Promise<void> {
    const { id, peers, transport, storage } = this.#config;
    const term = ++this.term;
    this.role = 'candidate';
    this.#votedFor = id;
    this.#resetTimer();
    await storage.save({ term, votedFor: id });
    const votes = new Set([id]);
    const ask = async (peer: string): Promise<void> => {
      const reply = await transport.request(peer, { type: 'RequestVote', term }).catch(() => null);
      if (reply?.granted !== true || this.term !== term) return;
      votes.add(peer);
      if (2 * votes.size <= peers.length + 1) return;
      this.role = 'leader';
      clearTimeout(this.#timer);
    };
    await Promise.all(peers.map(ask));
  }
}
