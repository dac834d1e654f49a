/** What a search allows of each class of choices. */
import type { ChoiceClass } from './classes.ts';
import type { FaultAction } from '../event.ts';
import type { World } from '../world-interface.ts';

/**
 * What a search adds to what is pending, and what it leaves out. Counts hold until `afterEvent`.
 */
export interface BoundsOver<Choices> {
  begin(world: World): void;
  /** Called after each event, with its actor (-1: a fault). */
  afterEvent(world: World, actor: number): void;
  /** Whether a node's timers may fire. */
  mayFire(node: number): boolean;
  /** Whether a client may begin an operation. */
  mayInvoke(): boolean;
  /**
   * How many faults of a class there are to choose from; so many messages are on their way (for
   * lies: of byzantine nodes).
   */
  count(choiceClass: ChoiceClass, messages: number): number;
  fault(world: World, choiceClass: ChoiceClass, index: number, choices: Choices): FaultAction;
  /** The node that a fault touches; -1 when it is more than one. */
  nodeOf(choiceClass: ChoiceClass, index: number, choices: Choices): number;
  /** A choice of this class is about to happen. */
  taken(choiceClass: ChoiceClass): void;
}
