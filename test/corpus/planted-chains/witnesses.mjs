/** For each bug, the schedule and the lies with which it does harm. They need no simulator. */
import { digestOf, MEMBERS } from '../planted-pbft/cluster.mjs';

const BLOCK_MS = 100;
const VOTE_MS = 300;
const VIEW_MS = 1000;
const leaderOf = (view) => MEMBERS[(view - 1) % MEMBERS.length];

/** n4 misses the first proposal and precommits nil. The others lock. No precommit has arrived. */
function lockAllButLast(cluster) {
  cluster.wait(BLOCK_MS, 'n1');
  cluster.flow(({ type }, _from, to) => type === 'prevote' || (type === 'proposal' && to !== 'n4'));
  cluster.wait(BLOCK_MS + 2 * VOTE_MS, 'n4');
}

function runViews(cluster, ...views) {
  for (const view of views) {
    cluster.wait(BLOCK_MS, leaderOf(view));
    cluster.flow();
  }
}

/**
 * n1 leads views 1 and 5. In view 5, it makes n2 commit the block of view 2, and then gets a quorum
 * for a sibling of that block. `justifyOf` makes its QC from the true QCs of views 1 and 4.
 */
function forkBelowLock(cluster, justifyOf) {
  const proposal = (view, parent, justify) =>
    cluster.signed({ type: 'proposal', view, parent, request: 'empty', justify });
  const correct = ['n2', 'n3', 'n4'];
  cluster.tell(correct, proposal(1, 'genesis', { view: 0, block: 'genesis', signatures: [] }));
  cluster.flow();
  runViews(cluster, 2, 3, 4);
  const first = cluster.heard.find(({ type }) => type === 'proposal').justify;
  const votes = cluster.heard.filter(({ type }) => type === 'vote');
  const fourth = { view: 4, block: votes[0].block, signatures: votes.map((one) => one.signature) };
  cluster.tell(['n2'], proposal(5, fourth.block, fourth));
  cluster.tell(correct, proposal(5, first.block, justifyOf(first, fourth)));
  const block = digestOf([5, first.block, 'empty']).slice(0, 12);
  cluster.tell(['n2'], cluster.signed({ type: 'vote', view: 5, block }));
  cluster.flow();
}

export const WITNESSES = {
  'lock-lost-in-restart': {
    play(cluster) {
      lockAllButLast(cluster);
      // Only n1 sees the precommit of n1, so only n1 decides.
      cluster.flow(({ type }, from) => type === 'precommit' && from !== 'n1');
      cluster.wait(VOTE_MS, 'n2', 'n3', 'n4');
      cluster.restart('n2', 'n3');
      cluster.wait(BLOCK_MS, 'n2');
      cluster.flow(({ round }, _from, to) => round === 1 && to !== 'n1');
    },
  },
  'timer-of-last-height': {
    play(cluster) {
      lockAllButLast(cluster);
      // The precommit for nil comes first, so the timer starts before the decision.
      cluster.flow(({ type }, from) => type === 'precommit' && from === 'n4');
      cluster.flow(({ type }) => type === 'precommit');
      // The first round of the next height fails.
      cluster.wait(BLOCK_MS + VOTE_MS, ...MEMBERS);
      cluster.flow(({ type }) => type !== 'proposal');
    },
  },
  'repeated-signer': {
    liar: 'n4',
    play(cluster) {
      for (const [to, value] of Object.entries({ n1: 'a', n2: 'b' })) {
        const vote = { height: 1, round: 0, value };
        const { signature } = cluster.signed({ type: 'precommit', ...vote });
        cluster.tell([to], { type: 'commit', ...vote, proof: [signature, signature, signature] });
      }
    },
  },
  'skip-counts-messages': {
    liar: 'n4',
    play(cluster) {
      // n4 is the proposer of this round, and no valid round follows it.
      const vote = { height: 1, round: Number.MAX_SAFE_INTEGER, value: null };
      const votes = ['prevote', 'precommit'].map((type) => cluster.signed({ type, ...vote }));
      cluster.tell(['n1', 'n2', 'n3'], ...votes);
    },
  },
  'commit-across-gaps': {
    // Each leader gets the votes of the view before the last, so two branches grow in turn.
    play(cluster) {
      for (let view = 1; view <= 8; view++) {
        const leader = leaderOf(view);
        cluster.flow(
          (one, _from, to) => one.type === 'vote' && one.view === view - 2 && to === leader,
        );
        cluster.wait(BLOCK_MS, leader);
        cluster.flow(({ type }) => type !== 'vote');
        cluster.wait(VIEW_MS, ...MEMBERS);
        cluster.flow(({ type }) => type !== 'vote');
      }
    },
  },
  'high-qc-lost-in-restart': {
    play(cluster) {
      runViews(cluster, 1, 2, 3);
      // The last votes are split between two views, so they form no QC after the restart.
      cluster.wait(BLOCK_MS, 'n4');
      cluster.flow((_message, _from, to) => to === 'n1');
      cluster.restart(...MEMBERS);
    },
  },
  'qc-of-any-view': {
    liar: 'n1',
    play: (cluster) => forkBelowLock(cluster, (first) => ({ ...first, view: 4 })),
  },
  'parent-not-certified': {
    liar: 'n1',
    play: (cluster) => forkBelowLock(cluster, (_first, fourth) => fourth),
  },
};
