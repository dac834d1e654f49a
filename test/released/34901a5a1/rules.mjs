export const always = { leaderless: (nodes) => nodes.every((node) => !node.leads) };
