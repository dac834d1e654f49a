/**
 * Published bugs, planted in the two chains by a model that did not know the search. Each comment
 * begins with the GitHub issue or pull request that reports the bug.
 */
import type { Chain } from '../../classes/chains/cluster.ts';
import type { Edit } from '../edits.ts';

export interface PlantedBug extends Omit<Edit, 'file'> {
  readonly chain: Chain;
  readonly needsLies: boolean;
  /** What its witness shows. */
  readonly harm: 'fork' | 'stall';
}

export const BUGS: Readonly<Record<string, PlantedBug>> = {
  // amygdala-labs/horcrux 308. A restarted replica knows what it has signed, but not its lock.
  'lock-lost-in-restart': {
    chain: 'tendermint',
    find: 'this.state = config.storage.load() ?? newHeight([]);',
    replace: `const stored = config.storage.load() ?? newHeight([]);
    this.state = { ...stored, lockedValue: null, lockedRound: -1, valid: null };`,
    needsLies: false,
    harm: 'fork',
  },
  // tendermint/tendermint 3199. The precommit timer of one height counts as started in the next.
  'timer-of-last-height': {
    chain: 'tendermint',
    find: 'this.startRound(0);',
    replace: `const started = this.timers.get('precommit');
    this.startRound(0);
    if (started !== undefined) this.timers.set('precommit', started);`,
    needsLies: false,
    harm: 'stall',
  },
  // circlefin/malachite 974. A certificate may repeat one signer.
  'repeated-signer': {
    chain: 'tendermint',
    find: 'new Set(proof.map(({ signer }) => signer)).size',
    replace: 'proof.length',
    needsLies: true,
    harm: 'fork',
  },
  // renproject/hyperdrive 86. A replica skips to a round with f + 1 messages, even of one signer.
  'skip-counts-messages': {
    chain: 'tendermint',
    find: 'new Set(signers).size > faulty',
    replace: 'signers.length > faulty',
    needsLies: true,
    harm: 'stall',
  },
  // relab/hotstuff 249. A three-chain commits although its views are not consecutive.
  'commit-across-gaps': {
    chain: 'hotstuff',
    find: 'isDirect && first.view',
    replace: 'first.view',
    needsLies: false,
    harm: 'fork',
  },
  // EspressoSystems/espresso-network 4598. A restart loses the highest certificate.
  'high-qc-lost-in-restart': {
    chain: 'hotstuff',
    find: 'this.state = config.storage.load() ?? firstState();',
    replace: `const stored = config.storage.load() ?? firstState();
    this.state = { ...stored, highQC: firstState().highQC };`,
    needsLies: false,
    harm: 'stall',
  },
  // relab/hotstuff 289. The signatures are verified for the block, whatever view the QC claims.
  'qc-of-any-view': {
    chain: 'hotstuff',
    find: "const vote: Vote = { type: 'vote', view, block };",
    replace: `const signedView = this.state.blocks.get(block)?.view ?? view;
    const vote: Vote = { type: 'vote', view: signedView, block };`,
    needsLies: true,
    harm: 'fork',
  },
  // relab/hotstuff 284, tari-project/tari-ootle 2635. A block's QC need not be for its parent.
  'parent-not-certified': {
    chain: 'hotstuff',
    find: 'justify.block === parent && ',
    replace: '',
    needsLies: true,
    harm: 'fork',
  },
};
