/**
 * IBFT, after Moniz, "The Istanbul BFT consensus algorithm", 2020, with the messages of QBFT.
 * The paper doubles its timeout in each round. Here the timeout is constant, and a validator
 * leaves a round only after a quorum has reached it, so none runs ahead alone.
 */
import { createHash } from 'node:crypto';

export type Signature = unknown;

export interface Block {
  readonly number: number;
  readonly parentHash: string;
  readonly coinbase: string;
  readonly transactions: string[];
}

interface Header {
  readonly sequence: number;
  readonly round: number;
  readonly author: string;
}

type ProposalPayload = Header & { readonly type: 'PROPOSAL'; readonly digest: string };
type PreparePayload = Header & { readonly type: 'PREPARE'; readonly digest: string };
type CommitPayload = Header & {
  readonly type: 'COMMIT';
  readonly digest: string;
  /** Goes into the finalized block. */
  readonly commitSeal: Signature;
};
type RoundChangePayload = Header & {
  readonly type: 'ROUND_CHANGE';
  readonly preparedRound: number | null;
  readonly preparedDigest: string | null;
};
type Payload = ProposalPayload | PreparePayload | CommitPayload | RoundChangePayload;
type SealPayload = Omit<Header, 'author'> & { readonly type: 'SEAL'; readonly digest: string };
export type Signable = Payload | SealPayload;

type Signed<Body> = Body & { readonly signature: Signature };
type Prepare = Signed<PreparePayload>;
type Commit = Signed<CommitPayload>;
/** As in QBFT, blocks and justifications travel outside the signed payload. */
type Proposal = Signed<ProposalPayload> & {
  readonly block: Block;
  readonly roundChanges: Signed<RoundChangePayload>[];
  readonly prepares: Prepare[];
};
type RoundChange = Signed<RoundChangePayload> & {
  readonly preparedBlock: Block | null;
  readonly prepares: Prepare[];
};
type ConsensusMessage = Proposal | Prepare | Commit | RoundChange;

export interface SealedBlock {
  readonly block: Block;
  readonly round: number;
  readonly seals: { readonly validator: string; readonly seal: Signature }[];
}

export type Message =
  | ConsensusMessage
  | { readonly type: 'TRANSACTION'; readonly transaction: string }
  | { readonly type: 'GET_BLOCKS'; readonly first: number }
  | { readonly type: 'BLOCKS'; readonly blocks: SealedBlock[] };

export interface State {
  /** Block 1 is the first. */
  ledger: SealedBlock[];
  round: number;
  /** The block that this validator has accepted in this round. */
  proposed: Block | null;
  /** The latest block of this height for which it has seen a quorum of prepares. */
  prepared: { readonly round: number; readonly block: Block; readonly prepares: Prepare[] } | null;
}

export interface Config {
  readonly address: string;
  readonly validators: string[];
  readonly send: (to: string, message: Message) => void;
  readonly storage: { load: () => State | null; save: (state: State) => void };
  readonly sign: (payload: Signable) => Signature;
  readonly verify: (signer: string, payload: Signable, signature: Signature) => boolean;
}

const BLOCK_PERIOD_MS = 200;
const ROUND_MS = 1000;
const GENESIS_HASH = '0'.repeat(16);
const MAX_TRANSACTIONS = 4;
const MAX_SYNC_BLOCKS = 32;
const MAX_BACKLOG_PER_AUTHOR = 8;
const MAX_ROUNDS_AHEAD = 8;

export function hashOf({ number, parentHash, coinbase, transactions }: Block): string {
  const content = JSON.stringify([number, parentHash, coinbase, transactions]);
  return createHash('sha256').update(content).digest('hex').slice(0, 16);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** The part of a message that its author signs, or null if the message is malformed. */
function payloadOf(message: Payload): Payload | null {
  if (typeof message !== 'object' || message === null) return null;
  const { sequence, round, author } = message;
  if (!isCount(sequence) || !isCount(round)) return null;
  const header = { sequence, round, author };
  if (message.type === 'ROUND_CHANGE') {
    const { type, preparedRound, preparedDigest } = message;
    const isUnprepared = preparedRound === null && preparedDigest === null;
    const isPrepared =
      isCount(preparedRound) && preparedRound < round && typeof preparedDigest === 'string';
    if (round === 0 || !(isUnprepared || isPrepared)) return null;
    return { type, ...header, preparedRound, preparedDigest };
  }
  const { type, digest } = message;
  if (typeof digest !== 'string') return null;
  if (type === 'PROPOSAL' || type === 'PREPARE') return { type, ...header, digest };
  if (type !== 'COMMIT' || !message.commitSeal) return null;
  return { type, ...header, digest, commitSeal: message.commitSeal };
}

export class Ibft {
  state: State;
  readonly quorum: number;
  private readonly config: Config;
  private readonly pool = new Set<string>();
  private readonly included = new Set<string>();
  /** The first prepare and commit of each author in each round of this height. */
  private votes: (Prepare | Commit)[] = [];
  /** By author, the round change with the highest round. */
  private readonly roundChanges = new Map<string, RoundChange>();
  /** Messages of the next height. */
  private backlog: ConsensusMessage[] = [];
  private hasQuorumArrived = false;
  private roundTimer: ReturnType<typeof setTimeout> | undefined;
  private blockTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(config: Config) {
    this.config = config;
    this.quorum = Math.ceil((2 * config.validators.length) / 3);
    this.state = config.storage.load() ?? { ledger: [], round: 0, proposed: null, prepared: null };
    for (const { block } of this.state.ledger) this.markIncluded(block);
  }

  get sequence(): number {
    return this.state.ledger.length + 1;
  }

  proposerOf(round: number): string {
    const { validators } = this.config;
    return validators[
      (this.sequence - 1 + (round % validators.length)) % validators.length
    ] as string;
  }

  start(): void {
    this.startRound();
  }

  submit(transaction: string): void {
    this.onTransaction(transaction);
    this.gossip({ type: 'TRANSACTION', transaction });
  }

  receive(from: string, message: Message): void {
    if (message.type === 'TRANSACTION') this.onTransaction(message.transaction);
    else if (message.type === 'GET_BLOCKS') this.sendBlocks(from, message.first);
    else if (message.type === 'BLOCKS') this.onBlocks(from, message.blocks);
    else if (this.isAuthentic(message)) this.route(from, message);
  }

  private onTransaction(transaction: string): void {
    if (typeof transaction === 'string' && !this.included.has(transaction)) {
      this.pool.add(transaction);
    }
  }

  private route(from: string, message: ConsensusMessage): void {
    const { type, sequence, author } = message;
    if (sequence === this.sequence) return this.handle(message);
    if (sequence < this.sequence) {
      if (type === 'ROUND_CHANGE') this.sendBlocks(from, sequence);
      return;
    }
    const waiting = this.backlog.filter((one) => one.author === author).length;
    if (sequence === this.sequence + 1 && waiting < MAX_BACKLOG_PER_AUTHOR) {
      this.backlog.push(message);
    }
    if (type === 'PROPOSAL' || type === 'ROUND_CHANGE') {
      this.config.send(from, { type: 'GET_BLOCKS', first: this.sequence });
    }
  }

  private handle(message: ConsensusMessage): void {
    if (message.sequence !== this.sequence || message.round < this.state.round) return;
    if (message.type === 'PROPOSAL') this.onProposal(message);
    else if (message.type === 'ROUND_CHANGE') this.onRoundChange(message);
    else this.onVote(message);
  }

  // Validation

  private isAuthentic(message: Signed<Payload>): boolean {
    const payload = payloadOf(message);
    if (payload === null || !this.config.validators.includes(payload.author)) return false;
    return this.config.verify(payload.author, payload, message.signature);
  }

  private isValidBlock(block: Block | null): block is Block {
    if (block?.number !== this.sequence || block.parentHash !== this.headHash()) return false;
    const { coinbase, transactions } = block;
    if (!this.config.validators.includes(coinbase) || !Array.isArray(transactions)) return false;
    if (transactions.length > MAX_TRANSACTIONS) return false;
    if (new Set(transactions).size < transactions.length) return false;
    return transactions.every((one) => typeof one === 'string' && !this.included.has(one));
  }

  /** Whether these are authentic messages of a quorum, all of this type, height and round. */
  private isQuorumOf(messages: Signed<Payload>[], type: Payload['type'], round: number): boolean {
    if (!Array.isArray(messages)) return false;
    for (const one of messages) {
      if (!this.isAuthentic(one)) return false;
      if (one.type !== type || one.sequence !== this.sequence || one.round !== round) return false;
    }
    return new Set(messages.map(({ author }) => author)).size >= this.quorum;
  }

  private provesPrepared(prepares: Prepare[], round: number, digest: string): boolean {
    if (!this.isQuorumOf(prepares, 'PREPARE', round)) return false;
    return prepares.every((one) => one.digest === digest);
  }

  /** The paper's JustifyPrePrepare. */
  private isJustified({ round, digest, roundChanges, prepares }: Proposal): boolean {
    if (round === 0) return true;
    if (!this.isQuorumOf(roundChanges, 'ROUND_CHANGE', round)) return false;
    let highest: RoundChangePayload | null = null;
    for (const one of roundChanges) {
      if (one.preparedRound === null) continue;
      if (highest === null || one.preparedRound >= Number(highest.preparedRound)) highest = one;
    }
    if (highest === null) return true;
    if (highest.preparedDigest !== digest) return false;
    return this.provesPrepared(prepares, Number(highest.preparedRound), digest);
  }

  private isSeal(validator: string, seal: Signature, round: number, digest: string): boolean {
    if (!this.config.validators.includes(validator)) return false;
    const { sequence } = this;
    return this.config.verify(validator, { type: 'SEAL', sequence, round, digest }, seal);
  }

  // The normal case

  private propose(block: Block, justification: RoundChange[], prepares: Prepare[]): void {
    const roundChanges = justification.map(
      ({ preparedBlock: _block, prepares: _proof, ...signed }) => signed,
    );
    const signed = this.signed({ type: 'PROPOSAL', ...this.header(), digest: hashOf(block) });
    this.accept(block, { ...signed, block, roundChanges, prepares });
  }

  private buildBlock(): Block {
    return {
      number: this.sequence,
      parentHash: this.headHash(),
      coinbase: this.config.address,
      transactions: [...this.pool].slice(0, MAX_TRANSACTIONS),
    };
  }

  private onProposal(proposal: Proposal): void {
    const { round, author, digest, block } = proposal;
    if (author !== this.proposerOf(round)) return;
    if (round === this.state.round && this.state.proposed !== null) return;
    if (!this.isValidBlock(block) || hashOf(block) !== digest) return;
    if (!this.isJustified(proposal)) return;
    if (round > this.state.round) {
      this.state.round = round;
      this.restartRoundTimer();
    }
    this.accept(block, null);
  }

  /** The write comes first, so that a restarted validator never accepts a second block. */
  private accept(block: Block, ownProposal: Proposal | null): void {
    this.state.proposed = block;
    this.config.storage.save(this.state);
    if (ownProposal !== null) this.gossip(ownProposal);
    this.broadcast(this.signed({ type: 'PREPARE', ...this.header(), digest: hashOf(block) }));
  }

  private onVote(vote: Prepare | Commit): void {
    const { type, round, author, digest } = vote;
    if (round > this.state.round + MAX_ROUNDS_AHEAD) return;
    if (vote.type === 'COMMIT' && !this.isSeal(author, vote.commitSeal, round, digest)) return;
    const isKnown = this.votes.some(
      (one) => one.type === type && one.round === round && one.author === author,
    );
    if (!isKnown) this.votes.push(vote);
    this.countVotes();
  }

  private countVotes(): void {
    const { round, proposed: block, prepared } = this.state;
    if (block === null) return;
    const digest = hashOf(block);
    const matching = this.votes.filter((one) => one.round === round && one.digest === digest);
    const prepares = matching.filter((one) => one.type === 'PREPARE');
    if (prepares.length >= this.quorum && prepared?.round !== round) {
      this.state.prepared = { round, block, prepares };
      this.config.storage.save(this.state);
      const commitSeal = this.config.sign({ type: 'SEAL', sequence: this.sequence, round, digest });
      return this.broadcast(this.signed({ type: 'COMMIT', ...this.header(), digest, commitSeal }));
    }
    const commits = matching.filter((one) => one.type === 'COMMIT');
    if (commits.length < this.quorum) return;
    const seals = commits.map((one) => ({ validator: one.author, seal: one.commitSeal }));
    this.append({ block, round, seals });
    this.startHeight();
  }

  private append(sealed: SealedBlock): void {
    const ledger = [...this.state.ledger, sealed];
    this.state = { ledger, round: 0, proposed: null, prepared: null };
    this.markIncluded(sealed.block);
  }

  private markIncluded({ transactions }: Block): void {
    for (const transaction of transactions) {
      this.included.add(transaction);
      this.pool.delete(transaction);
    }
  }

  private startHeight(): void {
    this.config.storage.save(this.state);
    this.votes = [];
    this.roundChanges.clear();
    this.startRound();
    for (const message of this.backlog.splice(0)) this.handle(message);
  }

  // Round changes

  private startRound(): void {
    const { round, proposed } = this.state;
    this.hasQuorumArrived = round === 0;
    this.restartRoundTimer();
    if (proposed !== null) return;
    if (round > 0) return this.sendRoundChange();
    if (this.proposerOf(0) !== this.config.address) return;
    this.blockTimer = setTimeout(() => {
      if (this.state.proposed === null) this.propose(this.buildBlock(), [], []);
    }, BLOCK_PERIOD_MS);
  }

  private restartRoundTimer(): void {
    clearTimeout(this.blockTimer);
    clearTimeout(this.roundTimer);
    this.roundTimer = setTimeout(() => this.onRoundTimeout(), ROUND_MS);
  }

  private onRoundTimeout(): void {
    const { round, proposed } = this.state;
    if (this.hasQuorumArrived || proposed !== null) return this.moveToRound(round + 1);
    this.restartRoundTimer();
    this.sendRoundChange();
  }

  private moveToRound(round: number): void {
    this.state.round = round;
    this.state.proposed = null;
    this.config.storage.save(this.state);
    this.votes = this.votes.filter((one) => one.round >= round);
    this.startRound();
  }

  private sendRoundChange(): void {
    const { prepared } = this.state;
    const signed = this.signed({
      type: 'ROUND_CHANGE',
      ...this.header(),
      preparedRound: prepared?.round ?? null,
      preparedDigest: prepared && hashOf(prepared.block),
    });
    const preparedBlock = prepared?.block ?? null;
    this.broadcast({ ...signed, preparedBlock, prepares: prepared?.prepares ?? [] });
  }

  private onRoundChange(change: RoundChange): void {
    const { author, round, preparedRound, preparedDigest, preparedBlock, prepares } = change;
    if (round <= (this.roundChanges.get(author)?.round ?? 0)) return;
    if (preparedRound !== null) {
      if (!this.isValidBlock(preparedBlock) || hashOf(preparedBlock) !== preparedDigest) return;
      if (!this.provesPrepared(prepares, preparedRound, preparedDigest)) return;
    }
    this.roundChanges.set(author, change);
    const rounds = [...this.roundChanges.values()].map((one) => one.round).sort((a, b) => b - a);
    const ofCorrectValidator = rounds[this.config.validators.length - this.quorum] ?? 0;
    if (ofCorrectValidator > this.state.round) return this.moveToRound(ofCorrectValidator);
    if (!this.hasQuorumArrived && (rounds[this.quorum - 1] ?? 0) >= this.state.round) {
      this.hasQuorumArrived = true;
      this.restartRoundTimer();
    }
    this.proposeAfterRoundChange();
  }

  private proposeAfterRoundChange(): void {
    const { round, proposed } = this.state;
    if (proposed !== null || this.proposerOf(round) !== this.config.address) return;
    const changes = [...this.roundChanges.values()].filter((one) => one.round === round);
    if (changes.length < this.quorum) return;
    changes.sort((a, b) => (a.preparedRound ?? -1) - (b.preparedRound ?? -1));
    const highest = changes.at(-1) as RoundChange;
    if (highest.preparedRound === null) this.propose(this.buildBlock(), changes, []);
    else this.propose(highest.preparedBlock as Block, changes, highest.prepares);
  }

  // Catch-up

  private sendBlocks(to: string, first: number): void {
    if (!isCount(first) || first < 1) return;
    const blocks = this.state.ledger.slice(first - 1, first - 1 + MAX_SYNC_BLOCKS);
    if (blocks.length > 0) this.config.send(to, { type: 'BLOCKS', blocks });
  }

  private onBlocks(from: string, blocks: SealedBlock[]): void {
    if (!Array.isArray(blocks)) return;
    const before = this.sequence;
    for (const sealed of blocks) if (this.isFinalized(sealed)) this.append(sealed);
    if (this.sequence === before) return;
    this.startHeight();
    if (blocks.length < MAX_SYNC_BLOCKS) return;
    this.config.send(from, { type: 'GET_BLOCKS', first: this.sequence });
  }

  private isFinalized(sealed: SealedBlock): boolean {
    if (!this.isValidBlock(sealed?.block)) return false;
    const { block, round, seals } = sealed;
    if (!isCount(round) || !Array.isArray(seals)) return false;
    const digest = hashOf(block);
    if (!seals.every((one) => this.isSeal(one?.validator, one?.seal, round, digest))) return false;
    return new Set(seals.map(({ validator }) => validator)).size >= this.quorum;
  }

  // Plumbing

  private headHash(): string {
    const head = this.state.ledger.at(-1);
    return head === undefined ? GENESIS_HASH : hashOf(head.block);
  }

  private header(): Header {
    return { sequence: this.sequence, round: this.state.round, author: this.config.address };
  }

  private signed<const Body extends Payload>(payload: Body): Signed<Body> {
    return { ...payload, signature: this.config.sign(payload) };
  }

  private gossip(message: Message): void {
    const { address, validators, send } = this.config;
    for (const validator of validators) if (validator !== address) send(validator, message);
  }

  private broadcast(message: ConsensusMessage): void {
    this.gossip(message);
    this.handle(message);
  }
}
