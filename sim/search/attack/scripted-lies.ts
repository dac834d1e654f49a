/**
 * The attackers of a scripted run. Their lies come beside a true message, when its receiver expects
 * such a message from this sender. Each subclass tells one kind of lies.
 */
import { eventIdentity, keptContentHash, type PendingEvent } from '../../engine/index.ts';
import { adversaryOf, flattened, SeenParts } from '../../faults/index.ts';
import type { BehaviourName, Forger, Part } from '../../faults/index.ts';
import type { Driver } from './driver.ts';
import type { Library } from './library.ts';
import { borrowedLies } from './rivals.ts';
import type { Script, ScriptedOpponents } from './script.ts';
import { sendLie, type Lie } from './tell.ts';

export abstract class ScriptedLies implements ScriptedOpponents {
  haveLied = false;
  protected readonly driver: Driver;
  protected readonly library: Library;
  protected readonly script: Script;
  /** The correct nodes that hear them. */
  protected audience: readonly number[] = [];
  /** Only the true messages of this run, whose signatures are valid. */
  private readonly seen: SeenParts;
  /** The true messages that have had their lies. A retransmission gets none. */
  private readonly done = new Set<number>();

  constructor(driver: Driver, library: Library, script: Script) {
    this.driver = driver;
    this.library = library;
    this.script = script;
    this.seen = new SeenParts(driver.world);
  }

  turnTo(side: readonly number[]): void {
    this.audience = side.filter((node) => !this.driver.world.isByzantine(node));
  }

  lieIn(copies: readonly PendingEvent[], passes: (event: PendingEvent) => boolean): void {
    const heard = copies.filter(({ actor }) => this.audience.includes(actor));
    const [first] = heard;
    if (first === undefined || !this.isNew(first)) return;
    this.lieAbout(flattened(first.payload as Part), heard, heard.filter(passes));
  }

  forestall(_event: PendingEvent): void {}

  finish(): void {}

  /** `heard` are the copies for correct nodes, at least one. Of those, only `open` will arrive. */
  protected abstract lieAbout(
    truth: Part,
    heard: readonly PendingEvent[],
    open: readonly PendingEvent[],
  ): void;

  protected isNew({ payload }: PendingEvent): boolean {
    const hash = keptContentHash(payload as object);
    if (this.done.has(hash)) return false;
    this.done.add(hash);
    return true;
  }

  protected isVote(message: Part): boolean {
    return this.library.phases.indexOf(message['type']) > 0;
  }

  /** Delivers a lie at once, and leaves the true message on its way. */
  protected tellBeside(event: PendingEvent, marks: Omit<Lie, 'message'>, said: Part): void {
    const { driver } = this;
    if (!driver.mayPerform(event)) return;
    const message = eventIdentity(driver.world, event);
    this.tell({ ...marks, message, also: true }, event.from, event.actor, said);
  }

  /** Delivers a further message. No call would await a further reply. */
  protected offer(from: number, to: number, said: Part, how: BehaviourName): void {
    const { nodeIds } = this.driver.world;
    if (this.driver.isOver || '$reply' in said) return;
    this.tell({ how, message: `${nodeIds[to]}<-${nodeIds[from]}` }, from, to, said);
  }

  /** Otherwise the true message would overtake a lie that is still being validated. */
  protected letThemFinish(): void {
    while (this.driver.endBriefWait());
  }

  protected senderOf({ from }: PendingEvent): string {
    return this.driver.world.nodeIds[from] as string;
  }

  protected forgerOf(attacker: number): Forger {
    const { driver, seen } = this;
    const { world } = driver;
    const adversary = adversaryOf(world);
    for (const type of adversary.memory.types) {
      for (const { payload } of adversary.memory.ofType(type)) seen.add(flattened(payload as Part));
    }
    const self = world.nodeIds[attacker] as string;
    return { seen, self, labels: adversary.labelsIn(world), draw: (bound) => driver.below(bound) };
  }

  private tell(lie: Lie, from: number, to: number, said: Part): void {
    const { driver } = this;
    const { length } = driver.fresh;
    this.haveLied = true;
    const marks = borrowedLies.has(said) && { borrowed: this.library.borrowing };
    sendLie(driver, { ...lie, ...marks }, from, to, said);
    driver.perform(driver.fresh.splice(length, 1)[0]);
  }
}
