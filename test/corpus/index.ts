/** The right classes of the scoreboard, each with its bugs. See README.md. */
import { CHAINS } from './chains.ts';
import { EXAMPLE_RAFTS } from './example-rafts/index.ts';
import { LIBRARIES } from './libraries.ts';
import type { RightClass } from './right-class.ts';
import { SMALL_CLASSES } from './small/index.ts';

export const CORPUS: Readonly<Record<string, RightClass>> = {
  ...LIBRARIES,
  ...EXAMPLE_RAFTS,
  ...CHAINS,
  ...SMALL_CLASSES,
};
