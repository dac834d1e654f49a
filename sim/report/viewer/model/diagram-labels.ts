/** Places the labels of the message diagram, so that none covers another. */

interface Point {
  readonly x: number;
  readonly y: number;
}

export type Segment = readonly [Point, Point];

export interface Label {
  readonly text: string;
  readonly kind: 'name' | 'epoch' | 'type' | 'fact' | 'selected' | 'marked';
  /** Where its middle may be, best first. */
  readonly places: readonly Point[];
  /** The arrows that it should keep clear of. */
  readonly avoids?: readonly Segment[];
  /** It is left out if it would lie across one of those arrows. */
  readonly isOptional?: boolean;
}

export interface PlacedLabel extends Point {
  readonly text: string;
  readonly kind: Label['kind'];
  readonly halfWidth: number;
  readonly halfHeight: number;
}

/** In pixels. */
export interface Room {
  readonly width: number;
  readonly characterWidth: number;
  readonly lineHeight: number;
}

/** Earlier labels choose first. One that finds no free place is left out. */
export function placeLabels(labels: readonly Label[], room: Room): PlacedLabel[] {
  const placed: PlacedLabel[] = [];
  for (const { text, kind, places, avoids = [], isOptional = false } of labels) {
    // An epoch is bold, and its short words have wide letters.
    const characters = text.length + (kind === 'epoch' ? 1 : 0.5);
    const halfWidth = (characters * room.characterWidth) / 2;
    const halfHeight = room.lineHeight / 2;
    const crossings = (box: PlacedLabel): number =>
      avoids.filter((arrow) => isCrossed(box, arrow)).length;
    const [best] = places
      .map(({ x, y }): PlacedLabel => {
        const inside = Math.max(halfWidth, Math.min(room.width - halfWidth, x));
        return { text, kind, x: inside, y, halfWidth, halfHeight };
      })
      .filter((box) => !placed.some((other) => doOverlap(box, other)))
      .toSorted((a, b) => crossings(a) - crossings(b));
    if (best !== undefined && !(isOptional && crossings(best) > 0)) placed.push(best);
  }
  return placed;
}

function doOverlap(a: PlacedLabel, b: PlacedLabel): boolean {
  return (
    Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth &&
    Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight
  );
}

/** An arrow joins two lanes, so it is never horizontal. */
function isCrossed(box: PlacedLabel, [from, to]: Segment): boolean {
  const top = Math.max(box.y - box.halfHeight, Math.min(from.y, to.y));
  const bottom = Math.min(box.y + box.halfHeight, Math.max(from.y, to.y));
  if (top >= bottom) return false;
  const xs = [top, bottom].map((y) => from.x + ((to.x - from.x) * (y - from.y)) / (to.y - from.y));
  return Math.min(...xs) < box.x + box.halfWidth && Math.max(...xs) > box.x - box.halfWidth;
}
