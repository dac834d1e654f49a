/** The monitors of agreement in Multi-Paxos equal their definitions over whole histories. */
import { agreement, integrity } from '../../protocols/multi-paxos/invariants/agreement.ts';
import type { Proposal, Value } from '../../protocols/multi-paxos/messages.ts';
import { Slots } from '../../protocols/multi-paxos/slots.ts';
import { nodeName } from '../../sim/engine/index.ts';
import { compareMonitor, type Moment, type MonitorModel } from './monitor.ts';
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
  /** What the node accepted, what reached its disk, and what it learned, in this event. */
  readonly vote?: Vote | undefined;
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

/** For each slot from 1 on, the votes that a node has learned or a quorum has ever stored. */
function chosenIn(history: readonly Node[], setup: Setup): Vote[][] {
  const stored: Vote[] = [];
  const learned: Vote[] = [];
  for (const moment of history) {
    stored.push(...moment.stored);
    learned.push(...moment.learned);
  }
  const chosen: Vote[][] = [];
  let { acceptors } = setup;
  for (const slot of range(1, SLOTS)) {
    if (chosen[slot - 1 - setup.window]?.[0]?.value === RECONFIGURE)
      acceptors = setup.laterAcceptors;
    const majority = Math.floor(acceptors.length / 2) + 1;
    const quorum = Math.min(acceptors.length, setup.acceptQuorum ?? majority);
    const votes = stored.filter(
      (one) => one.slot === slot && acceptors.includes(`n${one.node + 1}`),
    );
    const hasQuorum = ({ ballot }: Vote): boolean =>
      new Set(votes.filter((one) => one.ballot === ballot).map(({ node }) => node)).size >= quorum;
    const decisive = [...votes.filter(hasQuorum), ...learned.filter((one) => one.slot === slot)];
    chosen.push(decisive);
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
  const node: Node = { ...before, accepted, chosen, vote: undefined, stored: [], learned: [] };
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
  return trial.oneIn(3) ? { ...node, vote, unsynced } : synced({ ...node, vote, unsynced });
}

function newNode(node: number): Node {
  const slots = { accepted: new Slots(), disk: new Slots(), chosen: new Slots() };
  return { node, incarnation: 0, isUp: true, ...slots, unsynced: [], stored: [], learned: [] };
}

function drawModel(
  trial: Trial,
): Omit<MonitorModel<Node>, 'invariant' | 'violates'> & { options: Setup } {
  const nodes = range(0, trial.between(1, 4));
  const setup: Setup = {
    window: trial.between(1, 3),
    acceptQuorum: trial.pick([null, null, 1, 2, 3]),
    acceptors: nodes.slice(trial.below(2)).map(nodeName),
    laterAcceptors: nodes.slice(0, trial.between(1, 3)).map(nodeName),
    values: range(0, SLOTS).map(() => range(0, BALLOTS).map(() => trial.between(0, RECONFIGURE))),
  };
  return {
    options: setup,
    initial: nodes.map(newNode),
    next(before, _nodes, history) {
      const firstOpen = chosenIn(history, setup).findIndex(({ length }) => length === 0);
      return nextNode(trial, before, firstOpen < 0 ? SLOTS : firstOpen, setup);
    },
    show: ({ accepted, chosen, disk }) => ({
      state: { role: 'follower', accepted, chosen, promises: [], promised: 0 },
      durable: { accepted: disk },
    }),
    remembers({ disk, stored }) {
      return disk.base > 0 ? null : stored.map((vote) => JSON.stringify(vote));
    },
  };
}

function disagree(history: readonly Node[], setup: Setup): boolean {
  return chosenIn(history, setup).some((votes) =>
    votes.some(({ value }) => value !== votes[0]?.value),
  );
}

const reaches = ['holds', 'by a quorum', 'by a learner', 'after compaction', 'while down'];
const ofAgreement = { runs: 200, steps: 90, reaches, golden: 'multi-paxos-agreement' };

property('agreement equals its definition', ofAgreement, (trial) => {
  const model = drawModel(trial);
  compareMonitor<Node>(trial, {
    ...model,
    invariant: agreement,
    violates(history, latest) {
      if (!disagree([...history, latest], model.options)) return false;
      trial.reach(latest.learned.length > 0 ? 'by a learner' : 'by a quorum');
      trial.reach('after compaction', latest.disk.base > 0);
      trial.reach('while down', !latest.isUp);
      return true;
    },
  });
});

const ofIntegrity = { runs: 50, steps: 40, reaches: ['violated'], golden: 'multi-paxos-integrity' };

property('integrity equals its definition', ofIntegrity, (trial) => {
  const model = drawModel(trial);
  compareMonitor<Node>(trial, {
    ...model,
    invariant: integrity,
    next(before, nodes, history) {
      const latest = model.next(before, nodes, history);
      return latest?.isUp && !disagree([...history, latest], model.options) ? latest : null;
    },
    violates(history, { vote }) {
      if (vote === undefined) return false;
      for (const length of range(1, history.length)) {
        const first = chosenIn(history.slice(0, length), model.options)[vote.slot - 1]?.[0];
        if (first !== undefined) return vote.ballot > first.ballot && vote.value !== first.value;
      }
      return false;
    },
  });
});
