/**
 * A PBFT as blockchains use it. It decides one block at each height, and each height begins with
 * view 0. A backup asks the application to validate a block, which takes time.
 */
import { Checks, hashOf, headerOf, latestProof } from './checks.mjs';

const TICK_MS = 250;
/** View 0 lasts this many ticks, and each later view one more. */
const TIMEOUT_TICKS = 2;
const MOST_EARLY_MESSAGES = 100;

/** What a replica stores about one height. While `isWaiting`, it has only asked for `view`. */
const newRound = () => ({ view: 0, isWaiting: false, proposal: null, prepared: null });

/** The senders of the votes of one phase, by view and hash. */
class Votes {
  #senders = new Map();

  add({ header, sender }) {
    this.#for(header).set(sender.id, sender);
  }

  sendersOf(header) {
    return [...this.#for(header).values()];
  }

  #for({ view, hash }) {
    const key = [view, hash.toString()].join();
    if (!this.#senders.has(key)) this.#senders.set(key, new Map());
    return this.#senders.get(key);
  }
}

export class Pbft {
  #pending = new Set();
  /** Messages of the next height. */
  #early = [];
  #prepares = new Votes();
  #commits = new Votes();
  /** Each replica's latest view-change. */
  #viewChanges = new Map();
  #ticks = 0;

  constructor({ id, members, send, storage, sign, verify, validate, bugs = [] }) {
    Object.assign(this, { id, members, send, storage, sign, validate, bugs });
    this.checks = new Checks({ members, verify, bugs });
    this.state = storage.load() ?? { chain: [], round: newRound() };
  }

  get height() {
    return this.state.chain.length + 1;
  }

  get round() {
    return this.state.round;
  }

  get isLeader() {
    return !this.round.isWaiting && this.checks.leaderOf(this.round.view) === this.id;
  }

  start() {
    setInterval(() => this.tick(), TICK_MS);
  }

  submit(request) {
    this.#broadcast({ type: 'Request', request });
    this.#onRequest(request);
  }

  async receive(from, message) {
    const { type, header } = message;
    if (type === 'Request') return this.#onRequest(message.request);
    if (!this.checks.hasHeader(type === 'Decided' ? 'Commit' : type, header)) return;
    if (header.height === this.height + 1 && this.#early.length < MOST_EARLY_MESSAGES) {
      this.#early.push([from, message]);
    }
    if (header.height < this.height && type === 'ViewChange') this.#help(from, header.height);
    if (header.height !== this.height) return;
    if (type === 'PrePrepare') await this.#onPrePrepare(message);
    else if (type === 'Prepare') this.#onPrepare(message);
    else if (type === 'Commit') this.#onCommit(message);
    else if (type === 'ViewChange') this.#onViewChange(message);
    else if (type === 'NewView') await this.#onNewView(message);
    else if (type === 'Decided' && this.checks.isDecision(message)) this.#decide(message);
  }

  tick() {
    const { view, isWaiting, proposal } = this.round;
    const [request] = this.#pending;
    if (request === undefined && proposal === null && view === 0) return;
    if (request !== undefined) this.#broadcast({ type: 'Request', request });
    // A replica that went on alone would never meet the others again.
    const isAlone = isWaiting && this.#askingFor(view).length < this.checks.quorum;
    if (!isAlone && ++this.#ticks >= TIMEOUT_TICKS + view) this.#askFor(view + 1);
    else if (isWaiting) this.#sendViewChange();
  }

  #onRequest(request) {
    if (typeof request !== 'string' || this.#isDecided(request)) return;
    this.#pending.add(request);
    this.#propose();
    this.#announceView();
  }

  #propose() {
    const { view, proposal } = this.round;
    const block = this.#nextBlock();
    if (!this.isLeader || view > 0 || proposal !== null || block === undefined) return;
    const signed = this.#signed(this.#headerFor('PrePrepare', hashOf(block)));
    this.#enter(signed, block);
    this.#broadcast({ type: 'PrePrepare', ...signed, block });
  }

  async #onPrePrepare({ header, sender, block }) {
    if (header.view > 0 && !this.bugs.includes('bare-pre-prepare')) return;
    if (header.view !== this.round.view || !this.checks.isProposal({ header, sender })) return;
    if (this.checks.isBlockOf(header, block)) await this.#accept({ header, sender }, block, false);
  }

  async #onNewView(message) {
    const { header, proposal, block } = message;
    if (header.view === 0 || !this.checks.isNewView(message)) return;
    await this.#accept(proposal, block, latestProof(header.votes) !== undefined);
  }

  /** A block that has been prepared was validated before. */
  async #accept({ header, sender }, block, wasPrepared) {
    const isCurrent = () => header.height === this.height && header.view >= this.round.view;
    const isFirst = () => header.view > this.round.view || this.round.proposal === null;
    if (sender.id === this.id || !isCurrent() || !isFirst()) return;
    if (!wasPrepared) {
      if (block.height !== this.height || !(await this.validate(block))) return;
      if (!isCurrent()) return;
      if (!isFirst() && !this.bugs.includes('two-pre-prepares')) return;
    }
    this.#enter({ header: headerOf('PrePrepare', header), sender }, block);
    this.#vote('Prepare', this.#prepares);
    this.#advance();
  }

  #enter({ header, sender }, block) {
    const proposal = { header, sender, block };
    this.#ticks = 0;
    this.#store({ view: header.view, isWaiting: false, proposal });
  }

  #onPrepare(message) {
    if (!this.checks.isVote('Prepare', message)) return;
    const { view } = this.bugs.includes('early-prepare') ? this.round : message.header;
    if (message.sender.id === this.checks.leaderOf(view)) return;
    this.#prepares.add(message);
    this.#advance();
  }

  #onCommit(message) {
    if (!this.checks.isVote('Commit', message)) return;
    this.#commits.add(message);
    this.#advance();
  }

  #advance() {
    const { view, proposal, prepared } = this.round;
    if (proposal === null) return;
    const { header, sender, block } = proposal;
    const prepares = this.#prepares.sendersOf(header);
    if (prepared?.proof.header.view !== view && prepares.length >= this.checks.quorum - 1) {
      this.#store({ prepared: { proof: { header, sender, prepares }, block } });
      this.#vote('Commit', this.#commits);
    }
    const commits = this.#commits.sendersOf(header);
    if (commits.length < this.checks.quorum || block === undefined) return;
    this.#decide({ header: headerOf('Commit', header), commits, block });
  }

  #vote(type, votes) {
    const vote = this.#signed(this.#headerFor(type, this.round.proposal.header.hash));
    votes.add(vote);
    this.#broadcast({ type, ...vote });
  }

  #decide({ header, commits, block }) {
    const { chain, round } = this.state;
    const decision = { header: headerOf('Commit', header), commits, block };
    this.state = { chain: [...chain, { decision, round }], round: newRound() };
    this.storage.save(this.state);
    this.#pending.delete(block.request);
    this.#prepares = new Votes();
    this.#commits = new Votes();
    this.#viewChanges.clear();
    this.#ticks = 0;
    this.#propose();
    for (const [from, message] of this.#early.splice(0)) void this.receive(from, message);
  }

  #help(replica, height) {
    const decision = this.state.chain[height - 1]?.decision;
    if (decision !== undefined) this.send(replica, { type: 'Decided', ...decision });
  }

  #askFor(view) {
    this.#ticks = 0;
    this.#store({ view, isWaiting: true, proposal: null });
    this.#sendViewChange();
  }

  #sendViewChange() {
    const { view, prepared } = this.round;
    const proof = prepared && { proof: prepared.proof };
    const signed = this.#signed({ type: 'ViewChange', height: this.height, view, ...proof });
    const block = prepared?.block && { block: prepared.block };
    const message = { type: 'ViewChange', ...signed, ...block };
    this.#viewChanges.set(this.id, message);
    this.#broadcast(message);
    this.#announceView();
  }

  #onViewChange(message) {
    if (!this.checks.isViewChange(message) || message.sender.id === this.id) return;
    const { header, sender } = message;
    if (header.view <= (this.#viewChanges.get(sender.id)?.header.view ?? 0)) return;
    this.#viewChanges.set(sender.id, message);
    const ahead = this.#askingFor(this.round.view + 1).map((one) => one.header.view);
    if (ahead.length > this.checks.faults) this.#askFor(Math.min(...ahead));
    else this.#announceView();
  }

  /** The view-changes for this view or a later one. */
  #askingFor(view) {
    return [...this.#viewChanges.values()].filter(({ header }) => header.view >= view);
  }

  #announceView() {
    const { view, isWaiting } = this.round;
    if (!isWaiting || this.checks.leaderOf(view) !== this.id) return;
    const viewChanges = this.#askingFor(view).filter(({ header }) => header.view === view);
    if (viewChanges.length < this.checks.quorum) return;
    const proof = latestProof(viewChanges);
    const [latest] = viewChanges
      .filter((one) => one.block !== undefined)
      .toSorted((a, b) => b.header.proof.header.view - a.header.proof.header.view);
    const block = proof === undefined ? this.#nextBlock() : latest?.block;
    if (proof === undefined && block === undefined) return;
    const hash = proof?.header.hash ?? hashOf(block);
    const proposal = this.#signed(this.#headerFor('PrePrepare', hash));
    const votes = viewChanges.map(({ header, sender }) => ({ header, sender }));
    const signed = this.#signed({ type: 'NewView', height: this.height, view, votes });
    this.#enter(proposal, block);
    this.#broadcast({ type: 'NewView', ...signed, proposal, ...(block && { block }) });
    this.#advance();
  }

  #nextBlock() {
    const [request] = this.#pending;
    return request === undefined ? undefined : { height: this.height, request };
  }

  #isDecided(request) {
    return this.state.chain.some(({ decision }) => decision.block.request === request);
  }

  #headerFor(type, hash) {
    return headerOf(type, { height: this.height, view: this.round.view, hash });
  }

  #signed(header) {
    return { header, sender: { id: this.id, signature: this.sign(header) } };
  }

  #store(changes) {
    this.state = { ...this.state, round: { ...this.round, ...changes } };
    this.storage.save(this.state);
  }

  #broadcast(message) {
    for (const member of this.members) if (member !== this.id) this.send(member, message);
  }
}
