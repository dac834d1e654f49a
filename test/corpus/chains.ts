/** The Tendermint, the HotStuff and the IBFT of `test/classes/chains`, with their variants. */
import { EARLY_COMMIT, EXPIRES_AFTER_ITS_BLOCK } from './early-commit-ibft.ts';
import { editorOf } from './edits.ts';
import { BUGS as PLANTED } from './planted-chains/bugs.ts';
import { byEdit, byzantineTests, type Change, type RightClass } from './right-class.ts';

const tendermint = editorOf('tendermint.ts');
const tendermintNode = editorOf('tendermint-node.ts');
const hotstuffNode = editorOf('hotstuff-node.ts');
const ibft = editorOf('ibft.ts');
const ibftNode = editorOf('ibft-node.ts');

function chain(name: string): RightClass {
  return { folder: 'classes/chains', module: `${name}-node.ts`, tests: byzantineTests() };
}

function plantedIn(name: string): Record<string, Change> {
  const bugs = Object.entries(PLANTED).filter(([, bug]) => bug.chain === name);
  return byEdit(bugs, `${name}.ts`);
}

/** The IBFT observes whole blocks, as the guide asks, and not their hashes. */
const SHOWS_BLOCKS = [
  ibftNode.replace('hashOf(prepared.block)', 'prepared.block'),
  ibftNode.replace('new Map(hashes)', 'new Map(ledger.map(({ block }) => [block.number, block]))'),
];

/** No default check reads the transactions of a block. */
const EXECUTES_ONCE = ibftNode.before(
  'export default',
  `export const invariants = {
    'no transaction is executed twice': (nodes) =>
      nodes.every(({ decisions }) => {
        const executed = Object.values(decisions).flatMap(({ transactions }) => transactions);
        return new Set(executed).size === executed.length;
      }),
  };`,
);

export const CHAINS: Readonly<Record<string, RightClass>> = {
  tendermint: {
    ...chain('tendermint'),
    bugs: {
      ...plantedIn('tendermint'),
      // A locked replica prevotes for any proposal.
      'ignores-lock': {
        edits: [tendermint.replace('lockedRound <= validRound || lockedValue === value', 'true')],
      },
      // A second vote of one replica counts, if it has another signature.
      'counts-votes-twice': {
        edits: [
          tendermint.replace(
            'one.signature.signer === signature.signer)) return;',
            'JSON.stringify(one.signature) === JSON.stringify(signature))) return;',
          ),
        ],
      },
      // circlefin/malachite 850. A restarted replica is back at the first step of its round.
      'votes-again-after-restart': {
        edits: [
          tendermint.after(
            'this.state = config.storage.load() ?? newHeight([]);',
            `this.state.log = this.state.log.filter(
              (one) => one.type !== 'proposal' || one.signature.signer === config.id,
            );
            this.state.step = 'propose';`,
          ),
          tendermint.replace(
            'this.config.sign(statement) };\n    this.state.log.push(message);',
            `this.config.sign(statement) };
            const logged = this.logged(statement.type, statement.round);
            const isLogged = logged.some((one) => one.signature.signer === this.config.id);
            if (!isLogged) this.state.log.push(message);`,
          ),
        ],
      },
    },
  },
  // The type of its prevotes contains the word "commit".
  'committee-tendermint': {
    ...chain('tendermint'),
    edits: [tendermintNode.replace('votes.push({', "votes.push({ type: 'committee-prevote',")],
  },
  hotstuff: { ...chain('hotstuff'), bugs: plantedIn('hotstuff') },
  // Five replicas observe their members beside a quorum, which is no majority.
  'hotstuff-with-electorates': {
    ...chain('hotstuff'),
    tests: [{ cluster_config: { nodes: 5 } }],
    edits: [hotstuffNode.after('quorum: replica.quorum,', 'electorates: [nodes],')],
  },
  ibft: {
    ...chain('ibft'),
    edits: [...SHOWS_BLOCKS, EXECUTES_ONCE],
    bugs: {
      // bft-smart/library 40. Only the proposer checks that a transaction is new.
      'replays-a-transaction': {
        edits: [ibft.replace("'string' && !this.included.has(one)", "'string'")],
      },
    },
  },
  'early-commit-ibft': {
    ...chain('ibft'),
    edits: [...SHOWS_BLOCKS, ...EARLY_COMMIT],
    bugs: { 'round-expires-after-its-block': EXPIRES_AFTER_ITS_BLOCK },
  },
};
