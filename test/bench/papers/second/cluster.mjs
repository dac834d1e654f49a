/** Quorums and broadcasts. */

export const majority = (effects) => Math.floor(effects.nodes.length / 2) + 1;

export function toAll(effects, message) {
  for (const node of effects.nodes) effects.send(node, message);
}

export function toOthers(effects, message) {
  for (const node of effects.nodes) if (node !== effects.self) effects.send(node, message);
}
