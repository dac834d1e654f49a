/** For each bug, the lies and the schedule with which it does harm. They need no simulator. */
import { hashOf } from './checks.mjs';
import { Pbft } from './pbft.mjs';

const MEMBERS = ['n1', 'n2', 'n3', 'n4'];
const RECOVERY_TICKS = 60;
const A = { height: 1, request: 'a' };
const B = { height: 1, request: 'b' };

const signatureOf = (id, value) => `${id} ${JSON.stringify(value)}`;
const settled = () => new Promise((resolve) => setImmediate(resolve));

/** Three replicas. A script speaks for the Byzantine node, which is silent otherwise. */
export class Cluster {
  sent = [];
  #queue = [];
  #hasThrown = false;

  constructor(liar, bugs) {
    this.liar = liar;
    const correct = MEMBERS.filter((id) => id !== liar);
    this.replicas = new Map(correct.map((id) => [id, this.#replica(id, bugs)]));
  }

  #replica(id, bugs) {
    return new Pbft({
      id,
      members: MEMBERS,
      send: (to, message) => {
        this.sent.push(message);
        this.#queue.push({ from: id, to, message });
      },
      storage: { load: () => null, save() {} },
      sign: (value) => signatureOf(id, value),
      verify: (signer, value, signature) => signature === signatureOf(signer, value),
      validate: async () => true,
      bugs,
    });
  }

  signed(header) {
    return { header, sender: { id: this.liar, signature: signatureOf(this.liar, header) } };
  }

  vote(type, view, block) {
    return { type, ...this.signed({ type, height: 1, view, hash: hashOf(block) }) };
  }

  viewChange(view, proof) {
    const type = 'ViewChange';
    return { type, ...this.signed({ type, height: 1, view, ...(proof && { proof }) }) };
  }

  newView(votes, block) {
    const type = 'NewView';
    const proposal = this.vote('PrePrepare', 1, block);
    return { type, ...this.signed({ type, height: 1, view: 1, votes }), proposal, block };
  }

  sentOf(type) {
    return [...new Set(this.sent)].filter((message) => message.type === type);
  }

  /** The messages arrive in one turn of the event loop. */
  async tell(receivers, ...messages) {
    for (const to of receivers) {
      for (const message of messages) this.#deliver({ from: this.liar, to, message });
    }
    await settled();
  }

  /** Delivers until the cluster is quiet, and loses what does not pass. */
  async flow(passes = () => true) {
    while (this.#queue.length > 0) {
      for (const sent of this.#queue.splice(0)) {
        if (passes(sent.message.type, sent.to, sent.from)) this.#deliver(sent);
      }
      await settled();
    }
  }

  timeOut(...ids) {
    for (const replica of ids.map((id) => this.replicas.get(id))) {
      const { view } = replica.round;
      while (replica.round.view === view) replica.tick();
    }
  }

  #deliver({ from, to, message }) {
    const received = this.replicas.get(to)?.receive(from, message);
    received?.catch(() => (this.#hasThrown = true));
  }

  async harmOf(play) {
    const replicas = [...this.replicas.values()];
    await play(this);
    for (let left = RECOVERY_TICKS; left > 0 && !this.#hasThrown; left--) {
      for (const replica of replicas) replica.tick();
      await this.flow();
    }
    const decided = new Set(replicas.map(({ state }) => state.chain[0]?.decision.header.hash));
    if (this.#hasThrown) return 'exception';
    if (decided.size > 1) return 'disagreement';
    return decided.has(undefined) ? 'stall' : 'none';
  }
}

async function propose(cluster, passes) {
  cluster.replicas.get('n1').submit(A.request);
  await cluster.flow(passes);
}

/** Only n1 decides. The others ask for view 1, which the Byzantine n2 leads. */
async function decideAlone(cluster) {
  await propose(cluster, (type, to) => type !== 'Commit' || to === 'n1');
  cluster.timeOut('n3', 'n4');
  await cluster.flow(() => false);
}

async function backOtherBlock(cluster) {
  await cluster.tell(['n3', 'n4'], cluster.vote('Commit', 1, B));
  await cluster.flow((_type, to) => to !== 'n1');
}

export const WITNESSES = {
  'commit-without-hash': {
    liar: 'n4',
    harm: 'exception',
    async play(cluster) {
      const type = 'Commit';
      const header = { type, height: 1, view: 0 };
      await cluster.tell(['n2'], { type, ...cluster.signed(header) });
      await propose(cluster);
    },
  },
  'block-without-proof': {
    liar: 'n4',
    harm: 'exception',
    async play(cluster) {
      await propose(cluster, (type) => type !== 'Commit');
      await cluster.tell(['n2'], { ...cluster.viewChange(1), block: A });
      cluster.timeOut('n2', 'n3');
      await cluster.flow();
    },
  },
  'proof-without-block': {
    liar: 'n4',
    harm: 'stall',
    async play(cluster) {
      await propose(cluster, (type) => type !== 'Prepare');
      const [{ header, sender }] = cluster.sentOf('PrePrepare');
      const prepares = cluster.sentOf('Prepare').map((prepare) => prepare.sender);
      await cluster.tell(['n2'], cluster.viewChange(1, { header, sender, prepares }));
      cluster.timeOut('n2', 'n3');
      await cluster.flow();
    },
  },
  'bare-pre-prepare': {
    liar: 'n2',
    harm: 'disagreement',
    async play(cluster) {
      await decideAlone(cluster);
      await cluster.tell(['n3', 'n4'], { ...cluster.vote('PrePrepare', 1, B), block: B });
      await backOtherBlock(cluster);
    },
  },
  'unverified-votes': {
    liar: 'n2',
    harm: 'disagreement',
    async play(cluster) {
      await decideAlone(cluster);
      const { header, sender } = cluster.viewChange(1);
      const votes = ['n2', 'n3', 'n4'].map((id) => ({ header, sender: { ...sender, id } }));
      await cluster.tell(['n3', 'n4'], cluster.newView(votes, B));
      await backOtherBlock(cluster);
    },
  },
  'early-prepare': {
    liar: 'n2',
    harm: 'stall',
    async play(cluster) {
      await propose(cluster, (type) => type === 'Request');
      await cluster.tell(['n3'], cluster.vote('Prepare', 1, A));
      cluster.timeOut('n3', 'n4');
      const votes = [...cluster.sentOf('ViewChange'), cluster.viewChange(1)];
      await cluster.tell(['n3'], cluster.newView(votes, A));
    },
  },
  'two-pre-prepares': {
    liar: 'n1',
    harm: 'disagreement',
    async play(cluster) {
      const [a, b] = [A, B].map((block) => ({ ...cluster.vote('PrePrepare', 0, block), block }));
      await cluster.tell(['n2'], a);
      await cluster.tell(['n3'], a, b);
      await cluster.tell(['n4'], b);
      // n2 prepares A, and the others prepare B. Only n4 gets the commits.
      await cluster.tell(['n4'], cluster.vote('Commit', 0, B));
      await cluster.flow((type, to) => type !== 'Commit' || to === 'n4');
      await cluster.tell(['n2', 'n3'], { type: 'Request', request: A.request });
      cluster.timeOut('n2', 'n3');
      await cluster.tell(['n2'], cluster.viewChange(1));
      await cluster.flow((_type, to) => to !== 'n4');
      const hash = cluster.sentOf('NewView')[0].proposal.header.hash;
      const block = hash === hashOf(A) ? A : B;
      const votes = ['Prepare', 'Commit'].map((type) => cluster.vote(type, 1, block));
      await cluster.tell(['n2', 'n3'], ...votes);
      await cluster.flow((_type, to) => to !== 'n4');
    },
  },
};
