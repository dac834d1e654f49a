/** What is selected on the stage, and the actions that change its links. */
import { signal } from '@preact/signals';
import type { Action } from '../../live/request.ts';
import type { Scene, SceneMessage } from '../../model/scene.ts';

export const chosenNode = signal(0);
/** The key of a message. While that is in flight, the controls apply to it and not to the node. */
export const chosenMessage = signal<string | null>(null);
/** The next node that is picked is the other end of a link. */
export const isPickingLink = signal(false);
/** Whether the controls for faults are shown. Their keys always work. */
export const areFaultsOpen = signal(false);

/** How the stage changes the run that it shows. */
export interface Controls {
  act(...actions: Action[]): void;
  /** Stops the clock, so that a selected message stays where it is. */
  freeze(): void;
  /** Whether it can hold a message. */
  readonly isLive: boolean;
  readonly offersByzantine: boolean;
  readonly takesRequests: boolean;
  /** The requests to choose from. Without them, the user types one. */
  readonly requests?: readonly string[] | null | undefined;
}

export const selectedIn = ({ messages }: Scene): SceneMessage | undefined =>
  messages.find(({ key }) => key === chosenMessage.value);

export const nameIn = ({ nodes, clients }: Scene, actor: number): string =>
  nodes[actor]?.name ?? clients[actor - nodes.length] ?? '';

export const isCut = ({ cuts }: Scene, from: number, to: number): boolean =>
  cuts.some((cut) => cut.from === from && cut.to === to);

export const heal: Action = { type: 'heal', what: 'partitions' };

const cutOf = (scene: Scene, ...sides: readonly (readonly number[])[]): Action => ({
  type: 'cut',
  drops: true,
  sides: sides.map((side) => side.map((node) => nameIn(scene, node))),
});

/** Cuts a link, or repairs it. Faults heal only all at once, so the other links are cut again. */
export function toggledLink(scene: Scene, a: number, b: number): Action[] {
  if (!isCut(scene, a, b) && !isCut(scene, b, a)) return [cutOf(scene, [a], [b])];
  const others = scene.cuts.filter(({ from, to, flaps }) => {
    const isThis = from === Math.min(a, b) && to === Math.max(a, b);
    return from < to && !flaps && isCut(scene, to, from) && !isThis;
  });
  return [heal, ...others.map(({ from, to }) => cutOf(scene, [from], [to]))];
}

/** Replaces all cuts by one partition. */
export function partition(scene: Scene, sides: readonly (readonly number[])[]): Action[] {
  const cut = sides.every((side) => side.length > 0) ? [cutOf(scene, ...sides)] : [];
  return [...(scene.cuts.length > 0 ? [heal] : []), ...cut];
}

/** Moves a node to the other side of the partition. Without one, it is cut off alone. */
export function movedAcross(scene: Scene, node: number): Action[] {
  const others = scene.nodes.map((_, i) => i).filter((i) => i !== node);
  const far = others.filter((other) => isCut(scene, node, other));
  const near = others.filter((other) => !far.includes(other));
  return partition(scene, [[...far, node].toSorted((a, b) => a - b), near]);
}
