/**
 * An IBFT of the design in besu-eth/besu 1734. A validator counts its own commit as soon as it
 * accepts a proposal, but sends it only when it is prepared. Its ledger announces a new block
 * through the queue of events, so the next height begins a little after the import.
 */
import { editorOf } from './edits.ts';
import type { Change } from './right-class.ts';

const ibft = editorOf('ibft.ts');
const NEXT = 'this.state.ledger.length + 1';
const KEEPS_ROUND = 'private onRoundTimeout(): void {\nif (this.isImported) return;';

const COUNTS_OWN_COMMIT = ibft.before(
  "this.broadcast(this.signed({ type: 'PREPARE',",
  `const header = this.header();
  const { sequence, round } = header;
  const digest = hashOf(block);
  const commitSeal = this.config.sign({ type: 'SEAL', sequence, round, digest });
  this.votes.push(this.signed({ type: 'COMMIT', ...header, digest, commitSeal }));`,
);

const ANNOUNCES_LATER = [
  ibft.before(
    'export class Ibft {',
    `function stateAfter(ledger) {
      return { ledger, sequence: ledger.length + 1, round: 0, proposed: null, prepared: null };
    }`,
  ),
  ibft.replace(
    '?? { ledger: [], round: 0, proposed: null, prepared: null };',
    '?? stateAfter([]);\nif (this.isImported) this.state = stateAfter(this.state.ledger);',
  ),
  ibft.replace(
    `return ${NEXT};`,
    `return this.state.sequence;
    }

    get isImported() {
      return this.sequence <= this.state.ledger.length;`,
  ),
  ibft.replace(
    "'GET_BLOCKS', first: this.sequence });\n    }",
    `'GET_BLOCKS', first: ${NEXT} });\n}`,
  ),
  ibft.after('handle(message: ConsensusMessage): void {', 'if (this.isImported) return;'),
  ibft.replace('block?.number !== this.sequence', `block?.number !== ${NEXT}`),
  ibft.replace(
    'const { sequence } = this;\n    return this.config.verify(',
    `const sequence = ${NEXT};\nreturn this.config.verify(`,
  ),
  ibft.replace(
    'seals });\n    this.startHeight();',
    `seals });
    this.config.storage.save(this.state);
    setTimeout(() => this.isImported && this.startHeight(), 0);`,
  ),
  ibft.replace(
    'this.state = { ledger, round: 0, proposed: null, prepared: null };',
    'this.state.ledger = ledger;',
  ),
  ibft.after('private startHeight(): void {', 'this.state = stateAfter(this.state.ledger);'),
  ibft.replace('private onRoundTimeout(): void {', KEEPS_ROUND),
  ibft.replace('const before = this.sequence;', `const before = ${NEXT};`),
  ibft.replace('this.sequence === before', `${NEXT} === before`),
];

export const EARLY_COMMIT = [COUNTS_OWN_COMMIT, ...ANNOUNCES_LATER];

/** A round can expire between the import of its block and the announcement. */
export const EXPIRES_AFTER_ITS_BLOCK: Change = {
  edits: [ibft.replace(KEEPS_ROUND, 'private onRoundTimeout(): void {')],
};
