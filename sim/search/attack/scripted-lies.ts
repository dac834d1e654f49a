/**
 * The attackers of a scripted run. Their lies come beside a true message, when its receiver expects
 * such a message from this sender. Each subclass tells one kind of lies.
 */
import { keptContentHash, type PendingEvent } from '../../engine/index.ts';
import { flattened, type Part } from '../../faults/index.ts';
import type { Driver } from './driver.ts';
import { ByzantineNodes, type Lie } from './byzantine-nodes.ts';
import type { Library } from './library.ts';
import { borrowedLies } from './rivals.ts';
import type { Script, ScriptedOpponents } from './script.ts';

export abstract class ScriptedLies extends ByzantineNodes implements ScriptedOpponents {
  protected readonly library: Library;
  protected readonly script: Script;
  /** The true messages that have had their lies. A retransmission gets none. */
  private readonly done = new Set<number>();

  constructor(driver: Driver, library: Library, script: Script) {
    super(driver, driver.seen);
    this.library = library;
    this.script = script;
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

  /** Otherwise the true message would overtake a lie that is still being validated. */
  protected letThemFinish(): void {
    while (this.driver.endBriefWait());
  }

  /** The true message always stays on its way. */
  protected override tell(lie: Lie, from: number, to: number, edited: Part): void {
    const also = lie.message.includes(' ') && { also: true as const };
    const borrowed = borrowedLies.has(edited) && { borrowed: this.library.borrowing };
    super.tell({ ...lie, ...also, ...borrowed }, from, to, edited);
  }
}
