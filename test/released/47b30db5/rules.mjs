export const always = {
  'no late leader': (nodes, { nowMs }) => nowMs < 100 || nodes.every(({ leads }) => !leads),
};
