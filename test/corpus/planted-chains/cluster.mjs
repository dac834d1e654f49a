/** Runs the correct replicas of a chain on plain Node, with scripted clocks and network. */
import { resolve } from 'node:path';
import { bundle, Clock, digestOf, exportsOf, MEMBERS, STEP_MS } from '../planted-pbft/cluster.mjs';

const RECOVERY_MS = 60_000;
const LAST_REQUEST = 'z';

const signatureOf = (signer, value) => ({ signer, digest: digestOf([signer, value]) });
const verify = ({ signer, digest }, value) => digest === signatureOf(signer, value).digest;

/** A committed block is read as `{ id, request }`. */
const CLASSES = {
  tendermint: {
    name: 'Tendermint',
    blocksOf: ({ state }) => state.chain.map(({ value }) => ({ id: value, request: value })),
  },
  hotstuff: {
    name: 'HotStuff',
    blocksOf: (replica) =>
      replica.branchTo(replica.state.committed).map((id) => ({ id, ...replica.block(id) })),
  },
};

export async function load(chain, bug) {
  const file = `${chain}.ts`;
  const code = await bundle(resolve('test/classes/chains'), file, bug && { ...bug, file });
  return { ...CLASSES[chain], code };
}

/** A script speaks for the Byzantine node, if any. It has that node's key, and what it was sent. */
export class Cluster {
  heard = [];
  #subject;
  #liar;
  #nodes = new Map();
  #disks = new Map();
  #queue = [];
  /** By height, the first block that any replica has committed. */
  #decided = [];
  #hasForked = false;

  constructor(subject, liar) {
    this.#subject = subject;
    this.#liar = liar;
    this.restart(...MEMBERS.filter((id) => id !== liar));
  }

  restart(...ids) {
    for (const id of ids) {
      const clock = new Clock();
      const Replica = exportsOf(this.#subject.code, clock)[this.#subject.name];
      const replica = new Replica({
        id,
        replicas: MEMBERS,
        send: (to, message) => this.#send(id, to, structuredClone(message)),
        storage: {
          load: () => structuredClone(this.#disks.get(id)),
          save: (state) => this.#disks.set(id, structuredClone(state)),
        },
        sign: (value) => signatureOf(id, value),
        verify,
      });
      this.#nodes.set(id, { replica, clock });
      replica.start();
    }
  }

  #send(from, to, message) {
    if (to === this.#liar) this.heard.push(message);
    else this.#queue.push({ from, to, message });
  }

  signed(statement) {
    return { ...statement, signature: signatureOf(this.#liar, statement) };
  }

  tell(receivers, ...messages) {
    for (const to of receivers) {
      for (const message of messages) this.#deliver({ from: this.#liar, to, message });
    }
  }

  /** Delivers what passes until the cluster is quiet. Other messages stay in the network. */
  flow(passes = () => true) {
    const next = () => this.#queue.findIndex(({ message, from, to }) => passes(message, from, to));
    for (let at = next(); at >= 0; at = next()) this.#deliver(this.#queue.splice(at, 1)[0]);
  }

  /** Lets time pass at these replicas. */
  wait(ms, ...ids) {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      for (const id of ids) this.#nodes.get(id).clock.step();
    }
  }

  #deliver({ from, to, message }) {
    const { replica } = this.#nodes.get(to);
    replica.receive(from, structuredClone(message));
    for (const [height, { id }] of this.#subject.blocksOf(replica).entries()) {
      this.#decided[height] ??= id;
      if (this.#decided[height] !== id) this.#hasForked = true;
    }
  }

  /** Undelivered messages are lost. Then the Byzantine node is silent, and nothing is lost. */
  harmOf(play) {
    play(this);
    this.#queue = [];
    const replicas = [...this.#nodes.values()].map(({ replica }) => replica);
    const isDone = (replica) =>
      this.#subject.blocksOf(replica).some(({ request }) => request === LAST_REQUEST);
    for (const replica of replicas) replica.submit(LAST_REQUEST);
    for (let ms = 0; ms < RECOVERY_MS; ms += STEP_MS) {
      this.flow();
      if (this.#hasForked) return 'fork';
      if (replicas.every(isDone)) return 'none';
      this.wait(STEP_MS, ...this.#nodes.keys());
    }
    return 'stall';
  }
}
