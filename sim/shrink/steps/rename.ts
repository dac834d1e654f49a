/** Rewrites a run for a smaller cluster, or for one whose nodes have exchanged their names. */
import { EventKind, nodeName, type Payload } from '../../engine/index.ts';
import { touches, type Move } from './move.ts';

/** Removes all moves at or from the nodes in `gone`. */
export function withoutNodes(
  moves: readonly Move[],
  nodes: number,
  gone: readonly number[],
): readonly Move[] {
  const left = Array.from({ length: nodes }, (_, i) => i).filter((i) => !gone.includes(i));
  const names = new Map<string, string | null>([
    ...gone.map((node) => [nodeName(node), null] as const),
    ...left.map((node, place) => [nodeName(node), nodeName(place)] as const),
  ]);
  // Clients are numbered after the nodes.
  const place = (actor: number) => (actor < nodes ? left.indexOf(actor) : actor - gone.length);
  return moves
    .filter((move) => !gone.some((node) => touches(move, node)))
    .map((move) => renamed(move, place, names));
}

/** `places` has the new number of each node. */
export function permuted(moves: readonly Move[], places: readonly number[]): readonly Move[] {
  const names = namesAt(places);
  return moves.map((move) => renamed(move, (actor) => places[actor] ?? actor, names));
}

export function permutedValue(value: unknown, places: readonly number[]): unknown {
  return renamedValue(value, namesAt(places));
}

function namesAt(places: readonly number[]): Names {
  return new Map(places.map((place, node) => [nodeName(node), nodeName(place)]));
}

type Names = ReadonlyMap<string, string | null>;

function renamed(move: Move, place: (actor: number) => number, names: Names): Move {
  const { kind, actor, from, payload, target, label } = move;
  return {
    ...move,
    actor: actor < 0 ? -1 : place(actor),
    from: from < 0 ? -1 : place(from),
    payload: renamedValue(payload, names) as Payload,
    // A message is then matched by label, and a fault is created.
    content: kind === EventKind.fault || payload === null ? null : NO_CONTENT,
    label: label.replace(/\bn\d+\b/g, (name) => names.get(name) ?? name),
    target: target === null ? null : renamed(target, place, names),
  };
}

/** A placeholder that is not meant to match any payload's hash. */
const NO_CONTENT = -1;

/** Renames nodes in strings, links and keys, and drops removed nodes from arrays. */
function renamedValue(value: unknown, names: Names): unknown {
  if (typeof value === 'string')
    return value
      .split('<-')
      .map((one) => names.get(one) ?? one)
      .join('<-');
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const kept = value.filter((item) => names.get(item as string) !== null);
    return kept.map((item) => renamedValue(item, names));
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [names.get(key) ?? key, renamedValue(item, names)]),
  );
}
