// No node has the field `isRetired`.
export const always = {
  leaderless: (nodes) => nodes.every((node) => node.isRetired || !node.leads),
};
