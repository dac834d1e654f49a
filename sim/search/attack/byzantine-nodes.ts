/** What the Byzantine nodes of every plan can do: edit a message, and tell it. */
import { eventIdentity, type PendingEvent } from '../../engine/index.ts';
import { Forger, lieOf, signatureOf, signedAs, withSignature } from '../../faults/index.ts';
import type { LieFault, Part, SeenParts } from '../../faults/index.ts';
import { observationOf } from '../observation.ts';
import type { Driver } from './driver.ts';

export type Lie = Pick<LieFault, 'how' | 'message' | 'also' | 'lacks' | 'spoils' | 'borrowed'>;

export abstract class ByzantineNodes {
  readonly nodes: readonly number[];
  hasLied = false;
  protected readonly driver: Driver;
  /** What they make their lies from. */
  protected readonly seen: SeenParts;
  /** The correct nodes that hear them. */
  protected audience: readonly number[] = [];

  constructor(driver: Driver, seen: SeenParts) {
    const { world } = driver;
    this.driver = driver;
    this.seen = seen;
    this.nodes = [...world.nodes.keys()].filter((node) => world.isByzantine(node));
  }

  /** From now on they lie to these nodes, and to no others. */
  turnTo(side: readonly number[]): void {
    this.audience = side.filter((node) => !this.nodes.includes(node));
  }

  protected forgerOf(attacker = this.nodes[0] as number): Forger {
    const { driver } = this;
    return new Forger(driver.world, attacker, (bound) => driver.below(bound), this.seen);
  }

  /** Tells the lie and delivers it, unless it is malformed without saying so. */
  protected tell(lie: Lie, from: number, to: number, edited: Part): void {
    const { driver } = this;
    const { length } = driver.fresh;
    const known = lie.lacks === undefined ? driver.forms : 'any';
    const instead = driver.isOver ? null : lieOf(this.forgerOf(from), to, edited, known);
    if (instead === null) return;
    this.hasLied = true;
    driver.inject({ kind: 'lie', ...lie, instead });
    driver.perform(driver.fresh.splice(length, 1)[0]);
  }

  /** Delivers a lie about a message that is on its way. */
  protected tellAbout(event: PendingEvent, marks: Omit<Lie, 'message'>, edited: Part): void {
    if (!this.driver.mayPerform(event)) return;
    const message = eventIdentity(this.driver.world, event);
    this.tell({ ...marks, message }, event.from, event.actor, edited);
  }

  /** Delivers a further message. No call would await a further reply. */
  protected offer(from: number, to: number, edited: Part, how: Lie['how']): void {
    const message = `${this.nameOf(to)}<-${this.nameOf(from)}`;
    if (!('$reply' in edited)) this.tell({ how, message }, from, to, edited);
  }

  /** A message under another name: with the attacker's key, and with an invalid signature. */
  protected aliasesOf(attacker: number, message: Part, signer: string): Part[] {
    const alias = signedAs(this.forgerOf(attacker), message, this.nameOf(attacker), signer);
    return signatureOf(alias) ? [alias, withSignature(alias, { signer, tag: 0 })] : [alias];
  }

  protected leads(node: number): boolean {
    return observationOf(this.driver.world, node)?.leads === true;
  }

  protected nameOf(node: number): string {
    return this.driver.world.nodeIds[node] as string;
  }
}
