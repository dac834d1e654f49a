/** The monitor of agreement in Multi-Paxos equals the definition, read over whole histories. */
import { agreement } from '../../protocols/multi-paxos/invariants/agreement.ts';
import type { Proposal, Value } from '../../protocols/multi-paxos/messages.ts';
import { Slots } from '../../protocols/multi-paxos/slots.ts';
import { nodeName } from '../../sim/engine/index.ts';
import { compareMonitor, type Moment } from './monitor.ts';
import { property, range, type Trial } from './property.ts';

const SLOTS = 5;
const BALLOTS = 3;
/** This value changes the acceptors. The lower ones are commands. */
const RECONFIGURE = 2;

interface Vote {
  readonly node: number;
  readonly slot: number;
  readonly ballot: number;
  readonly value: number;
}

interface Node extends Moment {
  /** Only the monitor reads these three. */
  readonly accepted: Slots;
  readonly disk: Slots;
  readonly chosen: Slots;
  readonly unsynced: readonly Vote[];
  /** What reached the disk, and what the node learned, in this event. */
  readonly stored: readonly Vote[];
  readonly learned: readonly Vote[];
}

interface Setup {
  readonly window: number;
  readonly acceptQuorum: number | null;
  readonly acceptors: readonly string[];
  readonly laterAcceptors: readonly string[];
  /** By slot and ballot. Another invariant checks that a ballot has only one value in a slot. */
  readonly values: readonly (readonly number[])[];
}

/** For each slot from 1 on, the values that a node has learned or a quorum has ever stored. */
function chosenIn(history: readonly Node[], setup: Setup): Set<number>[] {
  const stored: Vote[] = [];
  const learned: Vote[] = [];
  for (const moment of history) {
    stored.push(...moment.stored);
    learned.push(...moment.learned);
  }
  const chosen: Set<number>[] = [];
  let { acceptors } = setup;
  for (const slot of range(1, SLOTS)) {
    if (chosen[slot - 1 - setup.window]?.has(RECONFIGURE)) acceptors = setup.laterAcceptors;
    const majority = Math.floor(acceptors.length / 2) + 1;
    const quorum = Math.min(acceptors.length, setup.acceptQuorum ?? majority);
    const votes = stored.filter(
      (one) => one.slot === slot && acceptors.includes(`n${one.node + 1}`),
    );
    const hasQuorum = ({ ballot }: Vote): boolean =>
      new Set(votes.filter((one) => one.ballot === ballot).map(({ node }) => node)).size >= quorum;
    const decisive = [...votes.filter(hasQuorum), ...learned.filter((one) => one.slot === slot)];
    chosen.push(new Set(decisive.map(({ value }) => value)));
  }
  return chosen;
}

function proposalOf({ ballot, value }: Vote, { laterAcceptors }: Setup): Proposal {
  const request = { client: 'c1', sequence: 1, command: { type: 'put', value }, stamp: 0 };
  const command: Value = { request, origin: 1 };
  return {
    ballot,
    value: value === RECONFIGURE ? { ...command, acceptors: laterAcceptors } : command,
  };
}

function synced(node: Node): Node {
  return { ...node, disk: node.accepted.fork(), stored: node.unsynced, unsynced: [] };
}

function restarted(node: Node): Node {
  const chosen = new Slots();
  chosen.truncate(node.disk.base, 0);
  const incarnation = node.incarnation + 1;
  return { ...node, isUp: true, incarnation, accepted: node.disk.fork(), chosen, unsynced: [] };
}

/** `decided`: every slot up to here is chosen. The acceptors are known for a window beyond it. */
function nextNode(trial: Trial, before: Node, decided: number, setup: Setup): Node | null {
  const accepted = before.accepted.fork();
  const chosen = before.chosen.fork();
  const node: Node = { ...before, accepted, chosen, stored: [], learned: [] };
  if (!node.isUp) return trial.oneIn(2) ? restarted(node) : null;
  // A process that is killed leaves its writes on the disk.
  if (trial.oneIn(12)) return { ...(trial.oneIn(2) ? synced(node) : node), isUp: false };
  if (trial.oneIn(8)) {
    const base = trial.between(accepted.base, decided);
    accepted.truncate(base, 0);
    chosen.truncate(base, 0);
    return synced({ ...node, unsynced: node.unsynced.filter(({ slot }) => slot > base) });
  }
  if (accepted.base === SLOTS) return null;
  const slot = trial.between(accepted.base + 1, Math.min(SLOTS, decided + setup.window));
  const ballot = trial.between(1, BALLOTS);
  const vote = { node: node.node, slot, ballot, value: setup.values[slot]?.[ballot] as number };
  if (trial.oneIn(6)) {
    chosen.set(slot, proposalOf(vote, setup));
    return { ...node, learned: [vote] };
  }
  accepted.set(slot, proposalOf(vote, setup));
  const unsynced = [...node.unsynced.filter((one) => one.slot !== slot), vote];
  return trial.oneIn(3) ? { ...node, unsynced } : synced({ ...node, unsynced });
}

function newNode(node: number): Node {
  const slots = { accepted: new Slots(), disk: new Slots(), chosen: new Slots() };
  return { node, incarnation: 0, isUp: true, ...slots, unsynced: [], stored: [], learned: [] };
}

const reaches = ['holds', 'by a quorum', 'by a learner', 'after compaction', 'while down'];

property('agreement equals its definition', { runs: 200, steps: 90, reaches }, (trial) => {
  const nodes = range(0, trial.between(1, 4));
  const setup: Setup = {
    window: trial.between(1, 3),
    acceptQuorum: trial.pick([null, null, 1, 2, 3]),
    acceptors: nodes.slice(trial.below(2)).map(nodeName),
    laterAcceptors: nodes.slice(0, trial.between(1, 3)).map(nodeName),
    values: range(0, SLOTS).map(() => range(0, BALLOTS).map(() => trial.between(0, RECONFIGURE))),
  };
  compareMonitor<Node>(trial, {
    invariant: agreement,
    options: setup,
    initial: nodes.map(newNode),
    next(before, _nodes, history) {
      const firstOpen = chosenIn(history, setup).findIndex(({ size }) => size === 0);
      return nextNode(trial, before, firstOpen < 0 ? SLOTS : firstOpen, setup);
    },
    show: ({ accepted, chosen, disk }) => ({
      state: { role: 'follower', accepted, chosen, promises: [], promised: 0 },
      durable: { accepted: disk },
    }),
    violates(history, latest) {
      if (chosenIn([...history, latest], setup).every(({ size }) => size <= 1)) return false;
      trial.reach(latest.learned.length > 0 ? 'by a learner' : 'by a quorum');
      trial.reach('after compaction', latest.disk.base > 0);
      trial.reach('while down', !latest.isUp);
      return true;
    },
  });
});
