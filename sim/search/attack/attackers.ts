/**
 * The Byzantine nodes of an attack. They tell only lies that the receiver accepts, and then back
 * whatever each correct node votes for, so that a deceived node gets its quorum. For a class, see
 * `untried.ts`.
 */
import {
  acrossBorder,
  eventIdentity,
  EventKind,
  type AnyMessage,
  type PendingEvent,
  type Plain,
  type Signature,
} from '../../engine/index.ts';
import { adversaryOf, agreeing, agrees, asOwn, forgeryAgainst } from '../../faults/index.ts';
import { forgeryOf, hasEvidence, mentions, movedTo, partsIn, wordOf } from '../../faults/index.ts';
import { SeenParts, signatureOf, signedAs, withSignature } from '../../faults/index.ts';
import { flattened, receiverIn, Trial } from '../../faults/index.ts';
import type { BehaviourName, Forger, Part } from '../../faults/index.ts';
import { observationOf } from '../observation.ts';
import type { Driver } from './driver.ts';
import { LIE_PERCENT, LIE_SHARES } from './odds.ts';
import type { Opponents } from './stage.ts';
import { sendLie, type Lie } from './tell.ts';
import { UntriedLies } from './untried.ts';

/** How many forgeries of a message are tried. Evidence can be forged in many more ways. */
const TRIES = { withEvidence: 12, without: 4 };

function triesFor(message: Part): number {
  return hasEvidence(message) ? TRIES.withEvidence : TRIES.without;
}

/** Makes forgeries as they are needed. `forge` gets the number of tries that are left. */
function* forgeriesOf(truth: Part, forge: (left: number) => Part): Generator<Part> {
  for (let left = triesFor(truth); left > 0; left--) {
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

export class Attackers implements Opponents {
  readonly nodes: readonly number[];
  /** Until a node is deceived, the attackers' true messages back it well enough. */
  hasDeceived = false;
  private readonly driver: Driver;
  private readonly seen: SeenParts;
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
  private isTelling = false;
  /** Messages under false names are no material for further lies. */
  private isImpersonating = false;
  private aim: 'hide' | 'replace' | 'none' = 'none';
  /** In this run they also repeat themselves, under every name. */
  private readonly impersonates: boolean;
  private urged: readonly number[] = [];
  private audience: readonly number[] = [];
  /** The probabilities of a lie, in percent, by what a message holds. */
  private shares = { evidence: 0, values: 0, plain: 0, forestalled: 0 };

  constructor(driver: Driver) {
    const { world } = driver;
    this.driver = driver;
    this.nodes = [...world.nodes.keys()].filter((node) => world.isByzantine(node));
    this.seen = new SeenParts(world);
    this.untried = world.protocol.isCostlyToCopy ? new UntriedLies() : null;
    this.impersonates = driver.percent(LIE_PERCENT.impersonation);
    const { memory } = adversaryOf(world);
    for (const { from, payload } of memory.types.flatMap((type) => memory.ofType(type))) {
      this.saw(from, this.formOf(payload));
    }
    driver.onMessage = ({ from, actor, payload }) => {
      const isTruth = this.nodes.includes(from) && !this.isTelling;
      const message = this.formOf(payload);
      if (isTruth && this.truths.at(-1) !== message) this.truths.push(message);
      if (!this.isImpersonating) this.saw(from, message, actor);
    };
  }

  get faceAClass(): boolean {
    return this.untried !== null;
  }

  /** From now on they lie to these nodes, and to no others. */
  turnTo(audience: readonly number[]): void {
    const { driver } = this;
    this.audience = audience.filter((node) => !this.nodes.includes(node));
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

  /** From now on they lie to all nodes, and perhaps in every message. */
  turnToAll(): void {
    const { driver } = this;
    this.turnTo([...driver.world.nodes.keys()]);
    if (!driver.percent(LIE_PERCENT.everyLateMessage)) return;
    this.aim = 'none';
    this.shares = { ...this.shares, evidence: 100, values: 100, plain: 100 };
  }

  /** Aims later lies at the value of the message that has just arrived. */
  contest(): void {
    const forger = this.forgerOf();
    const parts = partsIn(this.formOf(this.driver.lastMessage ?? {}));
    this.contested = parts.find((part) => wordOf(forger, part) !== undefined);
    this.hasDeceived = true;
  }

  switchTwins(): void {
    const { driver, nodes } = this;
    driver.inject({ kind: 'twin', nodes: nodes.map((node) => this.nameOf(node)) });
    this.hasDeceived = true;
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
      if (this.urged.includes(actor)) this.offer(from, actor, this.formOf(payload), 'replay');
    }
    const heard = copies.filter(({ actor }) => this.audience.includes(actor));
    if (heard.length === 0) return;
    const { from, actor, payload } = driver.oneOf(heard);
    const truth = this.formOf(payload);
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
        const lie = { how, message: eventIdentity(driver.world, event), ...also } as const;
        this.tell(lie, from, event.actor, forged);
        this.impersonate(from, event.actor, forged);
      }
    }
  }

  /** Sends a forgery of any message, even one of another role. */
  volunteer(): void {
    const { driver, audience, models } = this;
    if (audience.length === 0 || models.size === 0) return;
    const attacker = driver.oneOf(this.nodes);
    const model = asOwn(this.forgerOf(attacker), driver.oneOf([...models.values()]));
    for (const forged of this.accepted(attacker, driver.oneOf(audience), model)) {
      for (const to of audience) this.offer(attacker, to, forged, 'invent');
    }
  }

  /** May send a rival version of a correct leader's message first, as if an attacker led. */
  forestall({ kind, from, actor, payload }: PendingEvent): void {
    const { driver, shares } = this;
    if (shares.forestalled === 0 || kind !== EventKind.message) return;
    const truth = this.formOf(payload);
    const isOwnRole = this.truths.some((one) => one['type'] === truth['type']);
    if (isOwnRole || !this.leads(from) || !this.audience.includes(actor)) return;
    if (!driver.percent(shares.forestalled)) return;
    const attacker = driver.oneOf(this.nodes);
    const forger = this.forgerOf(attacker);
    const model = asOwn(forger, truth);
    const word = hasEvidence(model) ? undefined : wordOf(forger, model);
    const forgeries = forgeriesOf(model, () =>
      word === undefined ? forgeryOf(forger, model) : forgeryAgainst(forger, model, word, false),
    );
    for (const forged of this.choose(model, forgeries, () => true)) {
      this.offer(attacker, actor, forged, 'invent');
    }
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
    for (const attacker of this.hasDeceived ? this.nodes : []) {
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
    this.seen.add(message);
    this.models.set(message['type'], message);
    if (!this.nodes.includes(from)) this.unbacked.push({ from, to, message });
  }

  /** Any forgery that has an effect on the receiver. */
  private accepted(attacker: number, to: number, truth: Part): Part[] {
    const forgeries = forgeriesOf(truth, () => forgeryOf(this.forgerOf(attacker), truth));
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

  /** A message as the attackers read it. `sendLie` gives it its own layout back. */
  private formOf(payload: unknown): Part {
    const { liesToClass } = adversaryOf(this.driver.world);
    return liesToClass ? flattened(payload as Part) : (payload as Part);
  }

  private leads(node: number): boolean {
    return observationOf(this.driver.world, node)?.leads === true;
  }

  /** Sends a message that replaces none, unless the receiver would ignore it. */
  private offer(attacker: number, to: number, message: Part, how: BehaviourName): void {
    if (this.driver.isOver) return;
    const link = `${this.nameOf(to)}<-${this.nameOf(attacker)}`;
    const isOfUse =
      this.untried === null
        ? this.answersTo(attacker, to, message) !== null
        : !this.nodes.includes(to) && this.untried.admits(link, message);
    if (!isOfUse) return;
    this.tell({ how, message: link }, attacker, to, message);
    if (this.urged.includes(to) && how === 'double-vote')
      this.offer(attacker, to, message, 'replay');
    if (how !== 'forge') this.impersonate(attacker, to, message);
  }

  private impersonate(attacker: number, to: number, message: Part): void {
    const { driver } = this;
    for (const signer of this.impersonates ? driver.world.nodeIds : []) {
      const alias = signedAs(this.forgerOf(attacker), message, this.nameOf(attacker), signer);
      const hasOwnKey = signatureOf(alias) === undefined || driver.percent(LIE_PERCENT.ownKey);
      this.offer(
        attacker,
        to,
        hasOwnKey ? alias : withSignature(alias, this.borrowed(signer, message)),
        'forge',
      );
    }
  }

  /** The signature under a message of any type that says the same, or else an invalid one. */
  private borrowed(signer: string, message: Part): Signature {
    const isAlike = (part: Part): boolean =>
      signatureOf(part)?.signer === signer && agrees(this.forgerOf(), part, message);
    return signatureOf(this.seen.having(Object.keys(message)).find(isAlike)) ?? { signer, tag: 0 };
  }

  /** Signs the message, tells it and delivers it. */
  private tell(lie: Lie, from: number, to: number, message: Part): void {
    const { driver } = this;
    const { length } = driver.fresh;
    this.hasDeceived = true;
    this.isTelling = true;
    this.isImpersonating = lie.how === 'forge';
    sendLie(driver, lie, from, to, message);
    this.isTelling = false;
    this.isImpersonating = false;
    driver.perform(driver.fresh.splice(length, 1)[0]);
  }

  private forgerOf(attacker = this.nodes[0] as number): Forger {
    return {
      seen: this.seen,
      labels: adversaryOf(this.driver.world).labelsIn(this.driver.world),
      self: this.nameOf(attacker),
      draw: (bound) => this.driver.below(bound),
    };
  }

  private nameOf(node: number): string {
    return this.driver.world.nodeIds[node] as string;
  }
}
