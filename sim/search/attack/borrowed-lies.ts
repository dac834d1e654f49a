/**
 * Attackers that send the messages of other runs as their own. A right class rejects most of them,
 * so one run tries every flaw of a message, until a receiver accepts one.
 */
import { contentHash, eventIdentity, EventKind, type PendingEvent } from '../../engine/index.ts';
import { adversaryOf, flattened, hasEvidence, positionsOf } from '../../faults/index.ts';
import { takenOver, wordOf, type Part } from '../../faults/index.ts';
import { BORROWED_LIES } from './odds.ts';
import { Rivals } from './rivals.ts';
import { ScriptedLies } from './scripted-lies.ts';

type Copies = readonly PendingEvent[];

export class BorrowedLies extends ScriptedLies {
  /** A correct node has answered a lie. Until then, the true votes back it well enough. */
  private hasMisled = false;
  /** The hashes of what the attackers have backed. */
  private readonly backed = new Set<number>();
  /** What the attackers have sent as leaders, oldest first. */
  private readonly led: { readonly from: number; readonly truth: Part }[] = [];

  override turnTo(side: readonly number[]): void {
    super.turnTo(side);
    if (this.audience.length > 0) this.volunteer();
  }

  /** A view may begin with messages that only a node which is behind would expect. */
  protected volunteer(): void {
    const { driver, library } = this;
    if (library.catchUps.length === 0 || !driver.percent(BORROWED_LIES.unasked)) return;
    const attacker = driver.oneOf(this.nodes);
    const latest = adversaryOf(driver.world).memory.ofType(String(library.phases[0])).at(-1);
    const place = flattened((latest?.payload ?? {}) as Part);
    const lies = this.rivalsBy(attacker).ofType(driver.oneOf(library.catchUps), place);
    this.tryOn(this.audience, (to) => this.invent(attacker, to, lies));
  }

  override forestall(event: PendingEvent): void {
    if (event.kind !== EventKind.message || !this.audience.includes(event.actor)) return;
    if (!this.isNew(event)) return;
    const truth = flattened(event.payload as Part);
    if (this.isVote(truth) && !hasEvidence(truth)) this.join(event, truth);
    else if (this.leads(event.from) && this.isWorthLies(truth)) this.usurp(event, truth);
  }

  /** A leader repeats the message that began its view, and proposes again where it has proposed. */
  override finish(): void {
    const { led, library, audience } = this;
    const opening = led.findLast(({ truth }) => hasEvidence(truth));
    const proposal = led.findLast(({ truth }) => truth['type'] === library.phases[0]);
    if (proposal === undefined) return;
    const rivals = this.rivalsBy(proposal.from).of(proposal.truth);
    const lies = opening === undefined ? rivals : [opening.truth, ...rivals];
    this.tryOn(audience, (to) => this.invent(proposal.from, to, lies));
  }

  protected lieAbout(truth: Part, _heard: Copies, open: Copies): void {
    const { driver, library } = this;
    const from = open[0]?.from;
    this.joinEarly(truth);
    if (from === undefined || !this.isWorthLies(truth)) return;
    const isVote = this.isVote(truth) && !hasEvidence(truth);
    if (this.leads(from) && !isVote) {
      this.led.push({ from, truth });
      if (truth['type'] === library.phases[0]) this.equivocate(from, truth, open);
      else this.mislead(from, truth, open);
      return;
    }
    // A false vote for a node that is on time would only keep its quorum from forming.
    const isTold =
      this.script.laggard !== null ||
      (!isVote && (this.led.length > 0 || driver.percent(BORROWED_LIES.beforeLeading)));
    if (!isTold) return;
    const lies = this.rivalsBy(from).of(truth);
    for (const event of open) this.isAnswered(() => this.precede(event, lies));
  }

  /** A leader may vote too. Its true vote must not arrive before the one that backs. */
  protected joinEarly(truth: Part): void {
    const { fresh, world } = this.driver;
    if (!this.hasMisled || !this.isVote(truth)) return;
    const isAlike = ({ from, payload }: PendingEvent): boolean =>
      !world.isByzantine(from) && (payload as Part)['type'] === truth['type'];
    for (const event of fresh.filter(isAlike)) this.forestall(event);
  }

  /** A message without a value or evidence, such as a status, has no rivals. */
  private isWorthLies(truth: Part): boolean {
    if (this.library.proofs.includes(truth['type'])) return true;
    const forger = this.forgerOf();
    return positionsOf(truth).length > 0 && wordOf(forger, truth) !== undefined;
  }

  /** Some nodes get the true proposal before its rivals, and the others after them. */
  private equivocate(from: number, truth: Part, open: Copies): void {
    const { driver } = this;
    const lies = this.rivalsBy(from).of(truth);
    this.hasMisled = true;
    for (const event of open) {
      // A class that validates in the background gets them all before it has finished one.
      driver.withoutPause(() => {
        if (driver.percent(BORROWED_LIES.truthFirst)) driver.perform(event);
        this.precede(event, lies);
        driver.perform(event);
      });
    }
    this.letThemFinish();
  }

  /** Precedes a leader's other message, such as a new-view, with its rivals and with proposals. */
  private mislead(from: number, truth: Part, open: Copies): void {
    const { driver, library, script } = this;
    const rivals = this.rivalsBy(from);
    const lies = [...rivals.of(truth), ...rivals.ofType(library.phases[0], truth)];
    this.tryBefore(open, lies);
    // The correct nodes then have no vote of this view, so a forged one later outranks all theirs.
    const mayWithhold = hasEvidence(truth) && script.viewsAfterAttacker === 1;
    if (!mayWithhold || !driver.percent(BORROWED_LIES.withheld)) return;
    for (const event of open.filter((one) => driver.mayPerform(one))) {
      const message = eventIdentity(driver.world, event);
      driver.inject({ kind: 'lie', how: 'silent', message, silence: true });
    }
  }

  /** Sends rivals of a correct leader's message first, as if an attacker led. */
  private usurp(event: PendingEvent, truth: Part): void {
    const { driver } = this;
    if (!driver.percent(BORROWED_LIES.wrongRole)) return;
    const attacker = driver.oneOf(this.nodes);
    const asOwn = takenOver(this.forgerOf(attacker), truth, this.nameOf(event.from));
    const lies = [...this.rivalsBy(attacker).of(asOwn), asOwn];
    const backups = this.audience.filter((node) => node !== event.from);
    // Half the time, one of them gets only the truth, and so contradicts the others.
    const misled = backups.slice(driver.below(2));
    this.tryOn(misled, (to) => this.invent(attacker, to, lies));
  }

  /**
   * They cast whatever vote a correct node casts, so that a misled node gets its quorum. Only the
   * voter and a leader get it, because another node may count just their first vote.
   */
  private join(event: PendingEvent, vote: Part): void {
    // The votes of a chain may go to the next leader alone.
    const isBroadcast = this.driver.fresh.some((one) => one !== event && one.cause === event.cause);
    const collector = this.library.isChain && !isBroadcast ? event.actor : -1;
    const counting = this.audience.filter(
      (node) => node === event.from || node === collector || this.leads(node),
    );
    for (const attacker of this.hasMisled ? this.nodes : []) {
      const forger = this.forgerOf(attacker);
      const content = [vote['type'], positionsOf(vote), wordOf(forger, vote)];
      const own = takenOver(forger, vote, this.nameOf(event.from));
      for (const to of counting) {
        const hash = contentHash([attacker, to, content]);
        if (!this.backed.has(hash)) this.offer(attacker, to, own, 'double-vote');
        this.backed.add(hash);
      }
    }
  }

  /** Lies to the node that has decided least, and to the others only if it answers. */
  protected tryOn(nodes: readonly number[], lieTo: (node: number) => void): void {
    const { driver } = this;
    const [first, ...others] = driver
      .inAnyOrder(nodes)
      .toSorted((a, b) => driver.decidedBy(a) - driver.decidedBy(b));
    if (first === undefined || !this.isAnswered(() => lieTo(first))) return;
    for (const node of others) this.isAnswered(() => lieTo(node));
  }

  protected tryBefore(open: Copies, lies: readonly Part[]): void {
    const copies = new Map(open.map((event) => [event.actor, event]));
    this.tryOn([...copies.keys()], (to) => this.precede(copies.get(to) as PendingEvent, lies));
  }

  /** Tells the lies, and returns whether a node has sent anything for them. */
  protected isAnswered(tell: () => void): boolean {
    const { fresh } = this.driver;
    const { length } = fresh;
    tell();
    this.letThemFinish();
    this.hasMisled ||= fresh.length > length;
    return fresh.length > length;
  }

  /** A lie after its true message has arrived is a further message. */
  protected precede(event: PendingEvent, lies: readonly Part[]): void {
    for (const said of lies) {
      if (this.driver.mayPerform(event)) this.tellAbout(event, { how: 'equivocate' }, said);
      else this.offer(event.from, event.actor, said, 'equivocate');
    }
  }

  protected invent(from: number, to: number, lies: readonly Part[]): void {
    for (const said of lies) this.offer(from, to, said, 'invent');
  }

  private rivalsBy(attacker: number): Rivals {
    const { library, driver, script } = this;
    return new Rivals(library, this.forgerOf(attacker), driver, script.earlierRounds > 0);
  }
}
