/** All pairs of the measure. They are model-written, after well-known kinds of mistakes. */
import { further } from './further.ts';
import { goRafts } from './go-rafts.ts';
import { histories } from './histories.ts';
import type { Pair } from './pair.ts';
import { protocolPairs } from './protocols.ts';
import { rafts } from './rafts.ts';
import { services } from './services.ts';
import { short } from './short.ts';

export const pairs: readonly Pair[] = [
  ...short,
  ...rafts,
  ...goRafts,
  ...services,
  ...further,
  ...histories,
  ...protocolPairs,
];
