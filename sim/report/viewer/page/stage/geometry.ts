/** Where nodes, clients and messages are on the stage, in pixels. */
import type { SceneMessage } from '../../model/scene.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Field {
  readonly width: number;
  readonly height: number;
  /** The font size. */
  readonly em: number;
}

export interface Layout extends Field {
  /** The nodes, then the clients. */
  readonly places: readonly Point[];
  readonly nodes: number;
  readonly radius: number;
}

/** The corners have room for this many clients. */
const MOST_CLIENTS = 4;
/** From this many nodes on, a node is too small to name its role. */
export const CROWDED = 6;

/** Nodes on an ellipse, clients in the corners that it leaves free. */
export function layoutOf(field: Field, nodes: number, clients: number): Layout {
  const { width, height, em } = field;
  const radius = (nodes < CROWDED ? 3.15 : 2.4) * em;
  const margin = radius + 0.9 * em;
  // With an odd number, the ring has no node at its bottom, and may be stretched to use that room.
  const lowest = nodes % 2 === 0 || nodes === 1 ? 1 : Math.cos(Math.PI / nodes);
  const ry = (height - 2 * margin) / (1 + lowest);
  // A flat field, as on a phone, keeps the nodes apart by its width.
  const rx = Math.min(width / 2 - margin, Math.max(1.45 * ry, 4.6 * radius));
  const ring = Array.from({ length: nodes }, (_, i): Point => {
    const angle = (2 * Math.PI * i) / nodes - (nodes === 2 ? Math.PI / 2 : 0);
    if (nodes === 1) return { x: width / 2, y: height / 2 };
    return { x: width / 2 + rx * Math.sin(angle), y: margin + ry - ry * Math.cos(angle) };
  });
  const corners = Array.from({ length: Math.min(clients, MOST_CLIENTS) }, (_, i) => ({
    x: i % 2 === 0 ? 2 * em : width - 2 * em,
    y: i < 2 ? 1.6 * em : height - 1.6 * em,
  }));
  return { ...field, places: [...ring, ...corners], nodes, radius };
}

const radiusOf = ({ nodes, radius, em }: Layout, actor: number) =>
  actor < nodes ? radius + 0.5 * em : 1.7 * em;

/** A point on the way from one actor's edge to another's, `aside` to the right of the link. */
export function along(layout: Layout, from: number, to: number, share: number, aside = 0): Point {
  const [a, b] = [layout.places[from] as Point, layout.places[to] as Point];
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const start = radiusOf(layout, from);
  const way = start + share * Math.max(0, length - start - radiusOf(layout, to));
  return { x: a.x + dx * way - dy * aside, y: a.y + dy * way + dx * aside };
}

/** How much of its way a message has come, from 0 to 1. */
export function progressOf({ leaves, arrives, heldAt }: SceneMessage, clock: number): number {
  if (heldAt !== undefined) return heldAt;
  return arrives <= leaves ? 1 : Math.max(0, Math.min(1, (clock - leaves) / (arrives - leaves)));
}

/** A label's centre and half of its size. */
export interface Box {
  x: number;
  y: number;
  readonly halfWidth: number;
  readonly halfHeight: number;
}

const ROUNDS = 12;

/**
 * Pushes labels off the actors and off each other. Returns for each whether it has found room;
 * an earlier label has the better right.
 */
export function spread(boxes: readonly Box[], layout: Layout): boolean[] {
  for (let round = 0; round < ROUNDS; round++) {
    for (const [i, box] of boxes.entries()) {
      for (let j = 0; j < i; j++) separate(box, boxes[j] as Box);
    }
    for (const box of boxes) keepClear(box, layout);
  }
  const placed: Box[] = [];
  return boxes.map((box) => {
    const isOnActor = layout.places.some((_, i) => depthIn(box, layout, i).depth > 0.3 * layout.em);
    if (isOnActor || placed.some((other) => Math.min(...overlapOf(box, other)) > 0)) return false;
    placed.push(box);
    return true;
  });
}

function overlapOf(a: Box, b: Box): [number, number] {
  return [
    a.halfWidth + b.halfWidth - Math.abs(a.x - b.x),
    a.halfHeight + b.halfHeight - Math.abs(a.y - b.y),
  ];
}

function separate(a: Box, b: Box): void {
  const gap = 3;
  const [x, y] = overlapOf(a, b);
  if (x <= -gap || y <= -gap) return;
  const axis = x < y ? 'x' : 'y';
  const by = ((Math.min(x, y) + gap) / 2) * (a[axis] < b[axis] ? -1 : 1);
  a[axis] += by;
  b[axis] -= by;
}

/** How far a box reaches into an actor's circle, and the direction that leads out. */
function depthIn({ x, y, halfWidth, halfHeight }: Box, layout: Layout, actor: number) {
  const centre = layout.places[actor] as Point;
  const dx = Math.max(x - halfWidth, Math.min(x + halfWidth, centre.x)) - centre.x;
  const dy = Math.max(y - halfHeight, Math.min(y + halfHeight, centre.y)) - centre.y;
  const distance = Math.hypot(dx, dy);
  const out = distance === 0 ? { x: 0, y: 1 } : { x: dx / distance, y: dy / distance };
  return { depth: radiusOf(layout, actor) - distance, out };
}

function keepClear(box: Box, layout: Layout): void {
  for (let actor = 0; actor < layout.places.length; actor++) {
    const { depth, out } = depthIn(box, layout, actor);
    if (depth <= 0) continue;
    box.x += out.x * depth;
    box.y += out.y * depth;
  }
  box.x = Math.max(box.halfWidth, Math.min(layout.width - box.halfWidth, box.x));
  box.y = Math.max(box.halfHeight, Math.min(layout.height - box.halfHeight, box.y));
}

/** The nodes on the two sides of the line through `a` and `b`. */
export function sidesOf({ places, nodes }: Layout, a: Point, b: Point): [number[], number[]] {
  const all = Array.from({ length: nodes }, (_, i) => i);
  const isLeft = (node: number) => {
    const { x, y } = places[node] as Point;
    return (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x) > 0;
  };
  return [all.filter(isLeft), all.filter((node) => !isLeft(node))];
}
