/** broadcast and g-set: a node repeats an element to each neighbour until that confirms it. */
import { bug, call, node, serve } from './library.ts';

const elements = new Set<number>();
let neighbours: string[] | undefined;

function learn(element: number, from: string): void {
  if (elements.has(element)) return;
  elements.add(element);
  for (const other of (neighbours ?? node.others).filter((id) => id !== from)) {
    const tell = () => void call(other, { type: 'add', element }).then(() => clearInterval(timer));
    const timer = bug === 'no-retry' ? undefined : setInterval(tell, 1000);
    tell();
  }
}

serve({
  topology: ({ topology }) => void (neighbours = topology[node.id]),
  broadcast: ({ message }, src) => learn(message, src),
  add: ({ element }, src) => learn(element, src),
  read: () => ({ [neighbours ? 'messages' : 'value']: [...elements] }),
});
