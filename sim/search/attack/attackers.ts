/**
 * The Byzantine nodes of an attack. They tell only lies that the receiver accepts, and then back
 * whatever each correct node votes for, so that a deceived node gets its quorum. For a class, see
 * `untried.ts`.
 */
import { acrossBorder, EventKind, type AnyMessage, type PendingEvent } from '../../engine/index.ts';
import type { Plain, Signature } from '../../engine/index.ts';
import { agreeing, agrees, anyEdit, asOwn, EDITS, forgeryAgainst } from '../../faults/index.ts';
import { formOf, hasEvidence, mentions, movedTo, partsIn, wordOf } from '../../faults/index.ts';
import { receiverIn, rememberedIn, SeenParts, signatureOf } from '../../faults/index.ts';
import { Trial, type BehaviourName, type Part } from '../../faults/index.ts';
import type { Driver } from './driver.ts';
import { ByzantineNodes } from './byzantine-nodes.ts';
import { LIE_PERCENT, LIE_SHARES } from './odds.ts';
import type { Opponents } from './stage.ts';
import { UntriedLies } from './untried.ts';

/** How many forgeries of a message are tried. Evidence can be forged in many more ways. */
const TRIES = { withEvidence: 12, without: 4 };

/** Makes forgeries as they are needed. `forge` gets the number of tries that are left. */
function* forgeriesOf(truth: Part, forge: (left: number) => Part): Generator<Part> {
  for (let left = TRIES[hasEvidence(truth) ? 'withEvidence' : 'without']; left > 0; left--) {
    const forged = forge(left);
    if (forged !== truth) yield forged;
  }
}

function sortOf(message: Part): 'evidence' | 'values' | 'plain' {
  const isValue = (one: unknown): boolean => typeof one === 'object' && !signatureOf(one);
  if (hasEvidence(message)) return 'evidence';
  return Object.values(message).some(isValue) ? 'values' : 'plain';
}

interface Sent {
  readonly from: number;
  /** -1 for several. */
  to: number;
  readonly message: Part;
}

export class Attackers extends ByzantineNodes implements Opponents {
  /** Null unless the nodes are classes. */
  private readonly untried: UntriedLies | null;
  /** The latest message of each type. */
  private readonly models = new Map<unknown, Part>();
  /** The messages of correct nodes that the attackers have not backed yet. */
  private unbacked: Sent[] = [];
  /** Each correct node's latest vote for each value, while it has no certificate. */
  private readonly votes = new Map<string, Sent>();
  /** What the attackers' own code has sent in this stage. */
  private truths: Part[] = [];
  /** What a correct node has decided alone, as the message that made it decide puts it. */
  private contested: Part | undefined;
  private aim: 'hide' | 'replace' | 'none' = 'none';
  /** In this run they also repeat themselves, under every name. */
  private readonly impersonates: boolean;
  private urged: readonly number[] = [];
  /** The probabilities of a lie, in percent, by what a message holds. */
  private shares = { evidence: 0, values: 0, plain: 0, forestalled: 0 };

  constructor(driver: Driver) {
    super(driver, new SeenParts());
    const { world } = driver;
    this.untried = world.protocol.isCostlyToCopy ? new UntriedLies() : null;
    this.impersonates = driver.percent(LIE_PERCENT.impersonation);
    for (const { by, message } of rememberedIn(world).said)
      this.saw(world.nodeIds.indexOf(by), message);
    driver.onMessage = ({ from, actor, payload }) => {
      const isTruth = this.nodes.includes(from) && driver.lie === null;
      const message = formOf(driver.world, payload);
      if (isTruth && this.truths.at(-1) !== message) this.truths.push(message);
      // Messages under false names are no material for further lies.
      if (driver.lie?.['how'] !== 'forge') this.saw(from, message, actor);
    };
  }

  get faceAClass(): boolean {
    return this.untried !== null;
  }

  override turnTo(side: readonly number[]): void {
    const { driver } = this;
    super.turnTo(side);
    this.unbacked = [];
    this.truths = [];
    this.aim = driver.oneOf(['hide', 'hide', 'replace', 'replace', 'none'] as const);
    this.shares = {
      evidence: driver.oneOf(LIE_SHARES.evidence),
      values: driver.oneOf(LIE_SHARES.values),
      plain: driver.oneOf(LIE_SHARES.plain),
      forestalled: this.faceAClass ? driver.oneOf(LIE_SHARES.forestalled) : 0,
    };
  }

  /** Aims later lies at the value of the message that has just arrived. */
  contest(): void {
    const forger = this.forgerOf();
    const parts = partsIn(formOf(this.driver.world, this.driver.lastMessage ?? {}));
    this.contested = parts.find((part) => wordOf(forger, part) !== undefined);
    this.hasLied = true;
  }

  switchTwins(): void {
    const { driver, nodes } = this;
    driver.inject({ kind: 'twin', nodes: nodes.map((node) => this.nameOf(node)) });
    this.hasLied = true;
  }

  /** They back every vote of these nodes, and repeat each message, in case it counts twice. */
  urge(nodes: readonly number[]): void {
    this.urged = nodes;
  }

  leadAClass(): boolean {
    return this.faceAClass && this.nodes.some((node) => this.leads(node));
  }

  /** May replace the copies of an attacker's broadcast, and then delivers the forged ones. */
  lieIn(copies: readonly PendingEvent[]): void {
    const { driver, contested, aim } = this;
    for (const { from, actor, payload } of copies) {
      if (this.urged.includes(actor))
        this.offer(from, actor, formOf(driver.world, payload), 'replay');
    }
    const heard = copies.filter(({ actor }) => this.audience.includes(actor));
    if (heard.length === 0) return;
    const { from, actor, payload } = driver.oneOf(heard);
    const truth = formOf(driver.world, payload);
    if (sortOf(truth) === 'plain') this.impersonate(from, actor, truth);
    const isAimed = contested !== undefined && aim !== 'none';
    if (!isAimed && !driver.percent(this.shares[sortOf(truth)])) return;
    const forgeries = isAimed
      ? this.against(contested, from, actor, truth)
      : this.accepted(from, actor, truth);
    if (forgeries.length === 0) return;
    const how = hasEvidence(truth) ? 'stale-certificate' : 'equivocate';
    const sendsBoth = isAimed ? LIE_PERCENT.truthBesideAimed : LIE_PERCENT.truthBeside;
    const mayBeRejected = this.untried !== null && hasEvidence(truth);
    const keepsTruth = driver.percent(mayBeRejected ? LIE_PERCENT.truthBesideUntried : sendsBoth);
    for (const event of heard) {
      for (const forged of forgeries) {
        if (!driver.mayPerform(event)) break;
        const also = (keepsTruth || forged !== forgeries.at(-1)) && { also: true as const };
        this.tellAbout(event, { how, ...also }, forged);
        this.impersonate(from, event.actor, forged);
      }
    }
  }

  /** Sends a forgery of any message, even one of another role. */
  volunteer(truth = this.driver.anyOf([...this.models.values()]), audience = this.audience): void {
    const { driver } = this;
    if (audience.length === 0 || truth === undefined) return;
    const attacker = driver.oneOf(this.nodes);
    const model = asOwn(this.forgerOf(attacker), truth);
    for (const forged of this.accepted(attacker, driver.oneOf(audience), model)) {
      for (const to of audience) this.offer(attacker, to, forged, 'invent');
    }
  }

  /** A class may get rival versions of a correct leader's message first, as if an attacker led. */
  forestall({ kind, from, actor, payload }: PendingEvent): void {
    const { driver, shares } = this;
    if (kind !== EventKind.message || !this.audience.includes(actor) || !this.leads(from)) return;
    const truth = formOf(driver.world, payload);
    const isOwnRole = this.truths.some((one) => one['type'] === truth['type']);
    if (!isOwnRole && driver.percent(shares.forestalled)) this.volunteer(truth, [actor]);
  }

  /** Answers each new vote with all kinds of messages that agree with it and need no evidence. */
  back(): void {
    for (const sent of this.unbacked.splice(0)) {
      const { from, to, message } = sent;
      const word = hasEvidence(message) ? undefined : wordOf(this.forgerOf(), message);
      if (word === undefined) continue;
      this.votes.set(`${from} ${JSON.stringify(word)}`, sent);
      // A vote that is not a broadcast is counted by its receiver.
      this.agreeWith(message, to < 0 ? [from] : [from, to], false);
    }
  }

  /** Gives a voter on this side a certificate for its vote, as a leader would. False if none. */
  certify(side: readonly number[]): boolean {
    const contested = this.contested && wordOf(this.forgerOf(), this.contested);
    for (const [key, { from, message }] of this.votes) {
      if (!side.includes(from) || mentions(message, contested) > 0) continue;
      // One at a time, because the stage may end with it.
      if (this.agreeWith(message, [from], true)) return this.votes.delete(key);
    }
    return false;
  }

  private agreeWith(vote: Part, receivers: readonly number[], withEvidence: boolean): boolean {
    const { world } = this.driver;
    const before = world.eventIndex;
    const isUrged = receivers.every((node) => this.urged.includes(node));
    // Until a node is deceived, the attackers' true messages back it well enough.
    for (const attacker of this.hasLied ? this.nodes : []) {
      const forger = this.forgerOf(attacker);
      if (!isUrged && this.truths.some((truth) => agrees(forger, truth, vote))) continue;
      for (const model of Array.from(this.models.values())) {
        const message = hasEvidence(model) === withEvidence ? agreeing(forger, model, vote) : null;
        if (message !== null)
          for (const to of receivers) this.offer(attacker, to, message, 'double-vote');
      }
    }
    return world.eventIndex > before;
  }

  private saw(from: number, message: Part, to = -1): void {
    const last = this.unbacked.at(-1);
    if (last?.message === message) last.to = -1;
    if (this.models.get(message['type']) === message) return;
    this.seen.add(message, this.nameOf(from));
    this.models.set(message['type'], message);
    if (!this.nodes.includes(from)) this.unbacked.push({ from, to, message });
  }

  /** Any forgery that has an effect on the receiver. */
  private accepted(attacker: number, to: number, truth: Part): Part[] {
    const forgeries = forgeriesOf(truth, () => {
      const edit = this.driver.percent(LIE_PERCENT.anyEdit) ? anyEdit : EDITS.claim;
      return edit(this.forgerOf(attacker), truth, to);
    });
    return this.choose(truth, forgeries, (one) => this.answersTo(attacker, to, one) !== null);
  }

  /**
   * A forgery after which the receiver does not pass the contested value on. A message about
   * another value is moved to the place of the contested one.
   */
  private against(contested: Part, attacker: number, to: number, truth: Part): Part[] {
    const forger = this.forgerOf(attacker);
    const word = wordOf(forger, contested);
    const works = (forged: Part): boolean => {
      const answers = this.answersTo(attacker, to, forged);
      return answers !== null && (mentions(answers, word) === 0 || mentions(forged, word) === 0);
    };
    if (sortOf(truth) === 'plain' && !this.leads(attacker)) return [];
    const times = mentions(truth, word);
    if (times === 0) {
      const moved = movedTo(forger, truth, contested).filter((one) => one !== truth);
      return this.choose(truth, moved, works);
    }
    const forgeries = forgeriesOf(truth, (left) => {
      // What cannot be replaced may still be hidden.
      const forged = forgeryAgainst(forger, truth, word, this.aim === 'hide' || left === 1);
      return mentions(forged, word) < times ? forged : truth;
    });
    return this.choose(truth, forgeries, works);
  }

  /** The first forgery that works in a trial, or several for a class. */
  private choose(truth: Part, forgeries: Iterable<Part>, works: (one: Part) => boolean): Part[] {
    if (this.untried !== null) return this.untried.choose(truth, forgeries);
    for (const forged of forgeries) if (works(forged)) return [forged];
    return [];
  }

  /** What the receiver would send once the message is signed, or null if it would ignore it. */
  private answersTo(attacker: number, to: number, message: Part): readonly AnyMessage[] | null {
    const { world } = this.driver;
    const receiver = receiverIn(world, to);
    if (receiver === null) return null;
    const self = this.nameOf(attacker);
    const accepts = (signature: Signature, content: Plain): boolean =>
      signature.signer === self || world.isSigned(signature, content);
    const received = acrossBorder(world.config, message as unknown as AnyMessage);
    const trial = new Trial({ ...receiver, accepts }, self, received);
    return trial.hasThrown || trial.sent.length > 0 || trial.isNoted ? trial.sent : null;
  }

  /** Sends a message that replaces none, unless the receiver would ignore it. */
  protected override offer(attacker: number, to: number, message: Part, how: BehaviourName): void {
    if (this.driver.isOver) return;
    const link = `${this.nameOf(to)}<-${this.nameOf(attacker)}`;
    const isOfUse =
      this.untried === null
        ? this.answersTo(attacker, to, message) !== null
        : !this.nodes.includes(to) && this.untried.admits(link, message);
    if (!isOfUse) return;
    super.offer(attacker, to, message, how);
    if (this.urged.includes(to) && how === 'double-vote')
      this.offer(attacker, to, message, 'replay');
    if (how !== 'forge') this.impersonate(attacker, to, message);
  }

  private impersonate(attacker: number, to: number, message: Part): void {
    const { driver } = this;
    for (const signer of this.impersonates ? driver.world.nodeIds : []) {
      const alias = driver.oneOf(this.aliasesOf(attacker, message, signer));
      this.offer(attacker, to, alias, 'forge');
    }
  }
}
