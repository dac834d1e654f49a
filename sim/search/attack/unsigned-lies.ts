/**
 * Attackers that change what no signature covers, such as the body beside a signed digest. One node
 * gets such versions of all messages, so that it may come to execute something else than the rest.
 */
import { EventKind, type PendingEvent } from '../../engine/index.ts';
import { EDITS, flattened, movedBy, takenOver, type Part } from '../../faults/index.ts';
import { SCRIPT } from './odds.ts';
import { ScriptedLies } from './scripted-lies.ts';

export class UnsignedLies extends ScriptedLies {
  private readonly victim = this.driver.oneOf(this.driver.world.correctNodes).index;

  override forestall(event: PendingEvent): void {
    const { driver, victim } = this;
    const { kind, from, actor, payload } = event;
    if (kind !== EventKind.message || actor !== victim || !this.audience.includes(actor)) return;
    const attacker = driver.world.isByzantine(from) ? from : driver.oneOf(this.nodes);
    const forger = this.forgerOf(attacker);
    const truth = flattened(payload as Part);
    const edited = EDITS.unsigned(forger, truth);
    if (edited === truth) return;
    // A node may keep the first version that it gets, or the last.
    if (!driver.percent(SCRIPT.unsignedFirst)) driver.perform(event);
    this.offer(attacker, victim, edited, from === attacker ? 'corrupt' : 'forge');
    if (this.isVote(truth)) return;
    // An attacker leads one of the next views.
    const next = (now: number): number[] => driver.world.nodes.map(({ index }) => now + index + 1);
    const own = takenOver(forger, edited, this.nameOf(from));
    for (const said of movedBy(own, next)) this.offer(attacker, victim, said, 'invent');
  }

  protected lieAbout(_truth: Part, _heard: unknown, open: readonly PendingEvent[]): void {
    for (const event of open) this.forestall(event);
  }
}
