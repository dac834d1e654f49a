/** Runs three correct replicas of a PBFT class on plain Node, with scripted clocks and network. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { compileFunction } from 'node:vm';

export const MEMBERS = ['n1', 'n2', 'n3', 'n4'];
export const STEP_MS = 50;
const RECOVERY_MS = 60_000;
const LAST_REQUEST = 'z';

/** Paths and packages are found from the root of the repository, where the command runs. */
const require = createRequire(resolve('package.json'));

export const digestOf = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex');
const signatureOf = (id, value) => digestOf([id, value]);
const verify = (signer, value, signature) => signature === signatureOf(signer, value);
const settled = () => new Promise((done) => setImmediate(done));

/** How to make and read a replica of each class. A decision is `[slot, request]`. */
const CLASSES = {
  'height-pbft': {
    entry: 'pbft.mjs',
    options: () => ({ members: MEMBERS, validate: async () => true }),
    receive: (replica, from, message) => replica.receive(from, message),
    viewOf: (replica) => replica.round.view,
    decisionsOf: ({ state }) => state.chain.map((one, i) => [i + 1, one.decision.block.request]),
    executedBy: ({ state }) => state.chain.map((one) => one.decision.block.request),
  },
  'numbered-pbft': {
    entry: 'pbft.mjs',
    options: ({ id, send }) => ({
      id: MEMBERS.indexOf(id),
      n: MEMBERS.length,
      send: (to, message) => send(MEMBERS[to], message),
      verify: (signer, value, signature) => verify(MEMBERS[signer], value, signature),
    }),
    receive: (replica, _from, message) => replica.receive(message),
    viewOf: ({ state }) => state.view,
    decisionsOf: ({ state }) => Object.entries(state.decided),
    executedBy: (replica) => replica.history(replica.state.executed),
  },
  'whole-class': {
    entry: 'pbft/pbft.ts',
    options: () => ({ replicas: MEMBERS }),
    receive: (replica, from, message) => replica.receive(from, message),
    viewOf: ({ state }) => state.view,
    decisionsOf: ({ state }) =>
      state.slots
        .filter((one) => one.committed)
        .map((one) => [one.sequence, one.committed.request]),
    executedBy: ({ state }) => state.executed,
  },
};

function edited(source, { file, find, replace }) {
  const parts = source.split(find);
  if (parts.length !== 2) throw new Error(`an edit must match ${file} exactly once: ${find}`);
  return parts.join(replace);
}

/** Bundles a class in memory, with the edit if there is one. */
export async function bundle(folder, entry, edit) {
  const onLoad = ({ path }) =>
    edit && path === join(folder, edit.file)
      ? { contents: edited(readFileSync(path, 'utf8'), edit), loader: 'default' }
      : undefined;
  const { outputFiles } = await require('esbuild').build({
    entryPoints: [join(folder, entry)],
    bundle: true,
    write: false,
    platform: 'node',
    plugins: [{ name: 'edit', setup: (build) => build.onLoad({ filter: /./ }, onLoad) }],
  });
  return outputFiles[0].text;
}

export async function load(name, edit) {
  const code = await bundle(resolve('test/corpus', name), CLASSES[name].entry, edit);
  return { ...CLASSES[name], code };
}

/** Runs a bundle with the timers of this clock. */
export function exportsOf(code, clock) {
  const scope = { module: {}, require, ...clock.globals };
  compileFunction(code, Object.keys(scope))(...Object.values(scope));
  return scope.module.exports;
}

/** The timers of one replica. Its time passes only in `step`. */
export class Clock {
  #now = 0;
  #timers = new Set();

  globals = {
    setTimeout: (run, ms) => this.#add({ run, at: this.#now + ms }),
    setInterval: (run, ms) => this.#add({ run, at: this.#now + ms, every: ms }),
    clearTimeout: (timer) => this.#timers.delete(timer),
    clearInterval: (timer) => this.#timers.delete(timer),
  };

  step() {
    this.#now += STEP_MS;
    for (const timer of this.#timers) {
      if (timer.at > this.#now) continue;
      if (timer.every) timer.at += timer.every;
      else this.#timers.delete(timer);
      timer.run();
    }
  }

  #add(timer) {
    this.#timers.add(timer);
    return timer;
  }
}

/** A script speaks for the Byzantine node. It has that node's key, and what was sent to it. */
export class Cluster {
  #subject;
  #nodes;
  #queue = [];
  #heard = new Map();

  constructor(subject, liar) {
    this.liar = liar;
    this.#subject = subject;
    this.#nodes = new Map(MEMBERS.filter((id) => id !== liar).map((id) => [id, this.#start(id)]));
  }

  #start(id) {
    const clock = new Clock();
    const options = {
      id,
      send: (to, message) => this.#send(id, to, message),
      storage: { load() {}, save() {} },
      sign: (value) => signatureOf(id, value),
      verify,
    };
    const { Pbft } = exportsOf(this.#subject.code, clock);
    const replica = new Pbft({ ...options, ...this.#subject.options(options) });
    replica.start();
    return { replica, clock };
  }

  #send(from, to, message) {
    const copy = structuredClone(message);
    if (to === this.liar) this.#heard.set(digestOf(copy), copy);
    else this.#queue.push({ from, to, message: copy });
  }

  sign(value) {
    return signatureOf(this.liar, value);
  }

  /** The distinct messages of a type that were sent to the Byzantine node. */
  heard(type) {
    return [...this.#heard.values()].filter((message) => message.type === type);
  }

  submit(id, request) {
    this.#nodes.get(id).replica.submit(request);
  }

  async tell(receivers, ...messages) {
    for (const to of receivers) {
      for (const message of messages) await this.#deliver({ from: this.liar, to, message });
    }
  }

  /** Delivers until the cluster is quiet, and loses what does not pass. */
  async flow(passes = () => true) {
    while (this.#queue.length > 0) {
      for (const sent of this.#queue.splice(0)) {
        if (passes(sent.message.type, sent.to)) await this.#deliver(sent);
      }
      await settled();
    }
  }

  /** Lets time pass at these replicas until each asks for the next view. */
  timeOut(...ids) {
    const { viewOf } = this.#subject;
    for (const id of ids) {
      const { replica, clock } = this.#nodes.get(id);
      const view = viewOf(replica);
      for (let ms = 0; viewOf(replica) === view; ms += STEP_MS) {
        if (ms > RECOVERY_MS) throw new Error(`${id} does not time out`);
        clock.step();
      }
    }
  }

  #deliver({ from, to, message }) {
    return this.#subject.receive(this.#nodes.get(to).replica, from, structuredClone(message));
  }

  /** After the script, the Byzantine node is silent, nothing is lost, and a last request comes. */
  async harmOf(play) {
    await play(this);
    const nodes = [...this.#nodes.values()];
    const isDone = ({ replica }) => this.#subject.executedBy(replica).includes(LAST_REQUEST);
    for (const { replica } of nodes) replica.submit(LAST_REQUEST);
    for (let ms = 0; ms < RECOVERY_MS; ms += STEP_MS) {
      await this.flow();
      if (this.#disagrees()) return 'disagreement';
      if (nodes.every(isDone)) return 'none';
      for (const { clock } of nodes) clock.step();
    }
    return 'stall';
  }

  #disagrees() {
    const all = [...this.#nodes.values()].flatMap((one) => this.#subject.decisionsOf(one.replica));
    const last = new Map(all);
    return all.some(([slot, request]) => last.get(slot) !== request);
  }
}
