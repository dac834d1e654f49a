/** The connections of programs deliver once and in order, and lose only what TCP would. */
import assert from 'node:assert/strict';
import { defaultNetwork, nodeName, type Kernel } from '../../sim/engine/index.ts';
import { property, range } from './property.ts';
import { assertSameNotes, data, Puppets, type Data, type Note } from './puppets.ts';

const LATENCY_US = 3000;
const network = { ...defaultNetwork, shape: 'fixed', latencyUs: LATENCY_US } as const;

function kernelWith(firstUs: number, giveUpUs: number | null): Kernel {
  return {
    retransmission: () => ({ firstUs, giveUpUs, isProbe: false }),
    takes: () => false,
    whilePaused: (reply) => ({ reply }),
    whileDown: () => null,
  };
}

interface Part {
  readonly from: number;
  readonly key: string;
  /** Null for a reset. */
  readonly id: number | null;
  /** Infinity while its sender holds it. */
  at: number;
}

type Status = 'up' | 'paused' | 'killed' | 'crashed';

const reaches = ['held', 'lost with its sender', 'refused', 'waits for its receiver'];

property('each part arrives when the faults say', { runs: 150, steps: 100, reaches }, (trial) => {
  const puppets = new Puppets(trial, { nodes: 2, network }, { kernel: kernelWith(0, null) });
  const { world } = puppets;
  const statuses: Status[] = ['up', 'up'];
  const blockedSenders = new Set<number>();
  const parts = new Set<Part>();
  let sent = 0;

  function send(from: number): void {
    if (statuses[from] !== 'up') return;
    const id = ++sent;
    const key = trial.pick(['a', 'b']);
    const message = data(id, { key, up: from === 0 });
    puppets.act(from, (effects) => effects.send(nodeName(1 - from), message));
    parts.add({ from, key, id, at: Infinity });
  }
  function block(from: number): void {
    puppets.inject({ kind: 'one-way', from: [nodeName(from)], to: [nodeName(1 - from)] });
    blockedSenders.add(from);
  }
  function heal(): void {
    puppets.inject({ kind: 'heal', what: 'partitions' });
    blockedSenders.clear();
  }
  function changeStatus(node: number): void {
    const nodes = [nodeName(node)];
    if (statuses[node] !== 'up') {
      puppets.inject({ kind: statuses[node] === 'paused' ? 'resume' : 'restart', nodes });
      statuses[node] = 'up';
      return;
    }
    const kind = trial.pick(['crash', 'kill', 'pause']);
    puppets.inject({ kind, nodes });
    statuses[node] = ({ crash: 'crashed', kill: 'killed', pause: 'paused' } as const)[kind];
    for (const part of parts) {
      if (kind !== 'crash' || part.from !== node || part.at < Infinity) continue;
      parts.delete(part);
      trial.reach('lost with its sender');
    }
  }
  /** Moves the parts on at the current time, and returns those that reach a process. */
  function arrivals(): Note[] {
    const notes: Note[] = [];
    for (const part of parts) {
      const { from, key, id } = part;
      const receiver = statuses[1 - from];
      const isOpen = !blockedSenders.has(from) && receiver !== 'crashed';
      if (part.at === Infinity && isOpen) part.at = world.now + LATENCY_US;
      trial.reach('held', part.at === Infinity);
      if (part.at > world.now || receiver === 'paused' || receiver === 'crashed') continue;
      parts.delete(part);
      trial.reach('waits for its receiver', part.at < world.now);
      if (receiver === 'up') {
        const what = id === null ? 'Reset' : 'Data';
        notes.push({ what, id: id ?? key, node: nodeName(1 - from), at: world.now });
      } else if (id !== null) {
        parts.add({ from: 1 - from, key, id: null, at: Infinity });
        trial.reach('refused');
      }
    }
    return notes;
  }

  for (let step = 0; step < trial.steps; step++) {
    trial.pick([send, send, send, send, block, heal, changeStatus])(trial.below(2));
    for (const us of [0, 1000]) {
      puppets.wait(us);
      assertSameNotes(puppets.notes, arrivals());
    }
  }
});

const cuts = { runs: 100, steps: 60, reaches: ['a write is cut'] };

property('no fault of a link loses, repeats or reorders a part', cuts, (trial) => {
  // A write with an even id stands for two segments, between which a partition may fall.
  const wasCut = new Set<number>();
  const cut: Kernel['cut'] = (message) => {
    const { id, stream } = message as Data;
    if (id % 2 === 1 || wasCut.has(id) || trial.oneIn(2)) return null;
    wasCut.add(id);
    return { head: message, tail: data(id + 1, stream), report: {} };
  };
  const kernel = { ...kernelWith(trial.pick([0, 200_000]), null), cut };
  const lossy = {
    ...defaultNetwork,
    lossPpm: 100_000,
    duplicatePpm: 100_000,
    fifo: trial.oneIn(3),
  };
  const puppets = new Puppets(trial, { network: lossy }, { kernel });
  const ids = range(1, trial.steps).map((step) => 2 * step);
  for (const id of ids) {
    puppets.act(0, (effects) => effects.send('n2', data(id, { key: 'a', up: true })));
    const fault = trial.pick([
      { kind: 'isolate', nodes: ['n2'] },
      { kind: 'pause', nodes: ['n2'] },
      { kind: 'reorder', ppm: 500_000, byUs: 300_000 },
      { kind: 'loss', ppm: 1_000_000 },
      { kind: 'heal', what: 'all' },
      { kind: 'heal', what: 'all' },
    ]);
    if (trial.oneIn(3)) puppets.inject(fault);
    puppets.wait(trial.pick([0, 2000, 50_000]));
  }
  puppets.inject({ kind: 'heal', what: 'all' });
  puppets.wait(600_000_000);
  const expected = ids.flatMap((id) => (wasCut.has(id) ? [id, id + 1] : [id]));
  assert.deepEqual(
    puppets.notes.map(({ id }) => id),
    expected,
  );
  trial.reach('a write is cut', wasCut.size > 0);
});

const FIRST_US = 200_000;
const LONGEST_INTERVAL_US = 120_000_000;
const GIVE_UP_US = 900_000_000;
const endings = { runs: 150, reaches: ['heal', 'timeout', 'break', 'blackhole'] };

property('a held part is sent again with backoff, unless its connection ends', endings, (trial) => {
  const stream = { key: 'a', up: true };
  const puppets: Puppets = new Puppets(
    trial,
    { network },
    {
      kernel: kernelWith(FIRST_US, GIVE_UP_US),
      streams: (state) =>
        state === puppets.world.nodes[0]?.state ? [{ ...stream, peer: 'n2' }] : [],
    },
  );
  const { world, notes } = puppets;
  const ending = trial.pick(['heal', ...endings.reaches]);
  const sentAt = world.now;
  puppets.inject({ kind: 'one-way', from: ['n1'], to: ['n2'] });
  puppets.act(0, (effects) => effects.send('n2', data(1, stream)));
  puppets.wait(ending === 'timeout' ? GIVE_UP_US : 50_000 << trial.below(15));
  if (ending === 'break' || ending === 'blackhole') puppets.inject({ kind: ending, nodes: ['n1'] });
  puppets.inject({ kind: 'heal', what: 'partitions' });
  const healedAt = world.now;
  puppets.wait(2 * GIVE_UP_US);
  trial.reach(ending);

  if (ending === 'break') {
    assert.ok(notes.every(({ what }) => what !== 'Data'));
    assert.deepEqual(notes[0], { what: 'Reset', id: 'a', node: 'n1', at: healedAt + LATENCY_US });
  } else if (ending === 'heal') {
    let retryAt = sentAt;
    for (let intervalUs = FIRST_US; retryAt < healedAt; intervalUs *= 2) {
      retryAt += Math.min(intervalUs, LONGEST_INTERVAL_US);
    }
    // The wait is capped, so that a program has the rest of the run to recover.
    const latest = healedAt + Math.max(2 * FIRST_US, Math.floor(healedAt / 6));
    const at = Math.min(retryAt, latest) + LATENCY_US;
    assertSameNotes(notes, [{ what: 'Data', id: 1, node: 'n2', at }]);
  } else {
    assertSameNotes(notes, [{ what: 'retransmit', id: 'a>', node: 'n1', at: sentAt + GIVE_UP_US }]);
  }
});
