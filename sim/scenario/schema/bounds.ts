/** The model of a paper: how much may happen in one run. */
import { z } from 'zod';

const MOST_COUNTED = 1000;
/** A ballot may be a large number that includes its node. */
const MOST_EPOCHS = 1_000_000_000;

const upTo = (most: number, what: string) => z.int().min(0).max(most).optional().describe(what);

export const statedBounds = z
  .strictObject({
    crashes: upTo(MOST_COUNTED, 'How often a node may crash, over all nodes.'),
    restarts: upTo(MOST_COUNTED, 'How often a node may restart. With 0, every crash is final.'),
    epochs: upTo(MOST_EPOCHS, 'The highest term, ballot or view in which safety is checked.'),
    requests: upTo(MOST_COUNTED, 'How many requests there may be, over all clients.'),
    repeats: upTo(MOST_COUNTED, 'How many messages the network may duplicate.'),
    losses: upTo(
      MOST_COUNTED,
      'How many messages the network may lose. With 0, links are reliable.',
    ),
  })
  .describe('The most that may happen in one run of a protocol, in any search or shrink.');

export const boundNames: readonly string[] = Object.keys(statedBounds.shape);

export function largestBound(name: string): number {
  return name === 'epochs' ? MOST_EPOCHS : MOST_COUNTED;
}
