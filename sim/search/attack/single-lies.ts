/**
 * The attackers of a scripted run. Each lie is wrong in one thing, and comes beside a true
 * message, when its receiver expects such a message from this sender.
 */
import { contentHash, eventIdentity, EventKind, keptContentHash } from '../../engine/index.ts';
import type { PendingEvent } from '../../engine/index.ts';
import { adversaryOf, distance, flattened, grafts, hasEvidence } from '../../faults/index.ts';
import { inPlaceOf, kindOf, positionsOf, SeenParts, shuffled } from '../../faults/index.ts';
import { spoiledVersions, takenOver, withFalseEvidence } from '../../faults/index.ts';
import type { Forger, Part } from '../../faults/index.ts';
import { Attackers, type Lie } from './attackers.ts';
import type { Driver } from './driver.ts';
import type { Library } from './library.ts';
import { SINGLE_LIES, type KindOfLies } from './odds.ts';
import type { Opponents } from './stage.ts';

interface Draft extends Omit<Lie, 'message'> {
  readonly said: Part;
}

export class SingleLies implements Opponents {
  readonly kind: KindOfLies;
  private readonly driver: Driver;
  private readonly library: Library;
  private readonly attackers: Attackers;
  private audience: readonly number[] = [];
  /** The true messages that have had their lies. A retransmission gets none. */
  private readonly done = new Set<number>();

  constructor(driver: Driver, library: Library) {
    this.driver = driver;
    this.library = library;
    this.attackers = new Attackers(driver);
    this.kind = driver.oneOf(SINGLE_LIES.kinds);
  }

  get haveLied(): boolean {
    return this.attackers.hasDeceived;
  }

  turnTo(side: readonly number[]): void {
    this.attackers.turnTo(side);
    this.audience = side.filter((node) => !this.attackers.nodes.includes(node));
  }

  back(): void {
    if (this.kind === 'borrowed') this.attackers.back();
  }

  certify(side: readonly number[]): boolean {
    return this.kind === 'borrowed' && this.attackers.certify(side);
  }

  lieIn(copies: readonly PendingEvent[], passes: (event: PendingEvent) => boolean): void {
    const { driver } = this;
    const heard = copies.filter(({ actor }) => this.audience.includes(actor));
    const [first] = heard;
    if (first === undefined || !this.isNew(first)) return;
    const truth = flattened(first.payload as Part);
    const self = driver.world.nodeIds[first.from] as string;
    const open = heard.filter(passes);
    if (this.kind === 'malformed')
      return this.tell([driver.oneOf(heard)], this.malformed(truth, self));
    if (this.kind === 'borrowed') return this.borrow(open, truth);
    this.tell(open, this.inAnyOrder([...this.omitting(truth, self), ...this.spoiled(truth, self)]));
    this.letThemFinish();
    // A node may keep only the latest message of each sender, so these come after the truth.
    for (const event of open) driver.perform(event);
    for (const said of this.shifted(truth)) {
      for (const { actor } of heard) this.attackers.offer(first.from, actor, said, 'corrupt');
    }
  }

  /** Sends rivals of a correct leader's message first, as if an attacker led. */
  forestall(event: PendingEvent): void {
    const { driver, attackers, library } = this;
    const { kind, from, actor, payload } = event;
    if (this.kind !== 'borrowed' || kind !== EventKind.message) return;
    if (!this.audience.includes(actor) || !attackers.leads(from) || !this.isNew(event)) return;
    const truth = flattened(payload as Part);
    const isVote = library.phases.indexOf(truth['type']) > 0;
    if (isVote || positionsOf(truth).length === 0 || !driver.percent(SINGLE_LIES.wrongRole)) return;
    const attacker = driver.oneOf(attackers.nodes);
    const forger = this.forgerOf(attacker);
    const asOwn = takenOver(forger, truth, driver.world.nodeIds[from] as string);
    const rivals = this.inAnyOrder(this.rivalsOf(forger, asOwn, truth['type']));
    for (const to of this.audience.filter((node) => node !== from)) {
      for (const said of rivals) attackers.offer(attacker, to, said, 'invent');
    }
    this.letThemFinish();
  }

  private isNew({ payload }: PendingEvent): boolean {
    const hash = keptContentHash(payload as object);
    return !this.done.has(hash) && this.done.add(hash).size > 0;
  }

  private borrow(events: readonly PendingEvent[], truth: Part): void {
    const { driver, library, attackers } = this;
    const from = events[0]?.from;
    if (from === undefined || positionsOf(truth).length === 0) return;
    const { type } = truth;
    const isVote = library.phases.indexOf(type) > 0 && !hasEvidence(truth);
    if (isVote && !driver.percent(SINGLE_LIES.borrowedVote)) return;
    const forger = this.forgerOf(from);
    const leads = attackers.leads(from);
    const rivals = this.rivalsOf(forger, truth, type);
    const other = leads ? library.phases[0] : driver.oneOf(library.messages).message['type'];
    const hasOther = other !== type && driver.percent(leads ? 100 : SINGLE_LIES.otherType);
    const all = [...rivals, ...(hasOther ? this.rivalsOf(forger, truth, other) : [])];
    const drafts = this.inAnyOrder(all).map((said): Draft => ({
      how: 'equivocate',
      said,
      also: true,
    }));
    const splits = leads && driver.percent(SINGLE_LIES.split);
    for (const event of events) {
      // A class that validates in the background gets them all before it has finished one.
      driver.withoutPause(() => {
        if (splits && driver.percent(SINGLE_LIES.truthFirst)) driver.perform(event);
        this.tell([event], drafts);
        if (splits) driver.perform(event);
      });
    }
    this.letThemFinish();
  }

  /** Otherwise the true message would overtake a lie that is still being validated. */
  private letThemFinish(): void {
    while (this.driver.endBriefWait());
  }

  /** Messages of this type from another run, as the attacker's own and in the place of `truth`. */
  private rivalsOf(forger: Forger, truth: Part, type: unknown): Part[] {
    const { driver, library } = this;
    const { nodeIds } = driver.world;
    const isAlike = type === truth['type'];
    const ranked = library.messages
      .filter(({ message }) =>
        isAlike ? kindOf(message) === kindOf(truth) : message['type'] === type,
      )
      .map((one) => {
        const isOwn = nodeIds[one.from] === forger.self;
        return { ...one, rank: 2 * distance(one.message, truth) + Number(!isOwn) };
      });
    const best = Math.min(...ranked.map(({ rank }) => rank));
    const nearest = this.inAnyOrder(ranked.filter(({ rank }) => rank === best));
    const rivals = nearest
      .slice(0, hasEvidence(truth) && isAlike ? 2 : 1)
      .flatMap(({ from, message }, i) => {
        const own = inPlaceOf(takenOver(forger, message, nodeIds[from] as string), truth);
        const mayGraft = i === 0 && isAlike && driver.percent(SINGLE_LIES.graft);
        const grafted = mayGraft ? this.inAnyOrder(grafts(forger, truth, own)).slice(0, 2) : [];
        return [...withFalseEvidence(forger, own), ...grafted];
      });
    return [...new Map(rivals.map((one) => [contentHash(one), one])).values()];
  }

  /** The truth for a neighbouring view or position. */
  private shifted(truth: Part): Part[] {
    const isVote = this.library.phases.indexOf(truth['type']) > 0;
    return positionsOf(truth).flatMap(([name, value]) =>
      SINGLE_LIES.shifts[isVote ? 'vote' : 'other']
        .filter(({ by, percent }) => value + by >= 0 && this.driver.percent(percent))
        .map(({ by }) => ({ ...truth, [name]: value + by })),
    );
  }

  private omitting(truth: Part, self: string): Draft[] {
    return this.inAnyOrder(this.library.shapes.wellFormedOmissions(truth, self))
      .slice(0, SINGLE_LIES.mostOmissions)
      .map(({ message }) => ({ how: 'corrupt', said: message, also: true }));
  }

  private spoiled(truth: Part, self: string): Draft[] {
    const versions = this.inAnyOrder(spoiledVersions(self, truth)).slice(
      0,
      SINGLE_LIES.mostSpoiled,
    );
    return versions.map(({ message, path }) => ({
      how: 'corrupt',
      said: message,
      also: true,
      spoils: path,
    }));
  }

  private malformed(truth: Part, self: string): Draft[] {
    const omissions = this.inAnyOrder(this.library.shapes.malformedOmissions(truth, self));
    return omissions
      .slice(0, SINGLE_LIES.mostMalformed)
      .map(({ message, path }) => ({ how: 'corrupt', said: message, also: true, lacks: path }));
  }

  /** A lie after its true message has arrived is a further message. */
  private tell(events: readonly PendingEvent[], drafts: readonly Draft[]): void {
    const { driver, attackers } = this;
    const { world } = driver;
    for (const event of events) {
      const { from, actor } = event;
      for (const { said, ...lie } of drafts) {
        if (driver.mayPerform(event)) {
          attackers.tell({ ...lie, message: eventIdentity(world, event) }, from, actor, said);
        } else if (lie.how === 'equivocate') attackers.offer(from, actor, said, lie.how);
      }
    }
  }

  /** It knows only the true messages of this run, whose signatures are valid. */
  private forgerOf(attacker: number): Forger {
    const { world } = this.driver;
    const { memory } = adversaryOf(world);
    const seen = new SeenParts(world);
    for (const type of memory.types) {
      for (const { payload } of memory.ofType(type)) seen.add(flattened(payload as Part));
    }
    return { ...this.attackers.forgerOf(attacker), seen };
  }

  private inAnyOrder<T>(items: readonly T[]): T[] {
    return shuffled(items.length, (bound) => this.driver.below(bound)).map((i) => items[i] as T);
  }
}
