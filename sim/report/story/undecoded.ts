/** Binary messages that nothing could decode. */
import type { World } from '../../engine/index.ts';
import { adapterDriverOf, conflictOf } from './history.ts';
import type { Line } from './timeline.ts';

const HEXADECIMAL = /(?<=\d bytes?) <[\da-f …]*>?/g;

/** In other tests, the bytes may be all that there is to show. */
export const hidesBytes = (world: World): boolean =>
  adapterDriverOf(world) !== null || conflictOf(world).length > 0;

export const isUndecoded = ({ said = '' }: Line): boolean => /^[\d,]+ bytes? </.test(said);

/** `6 bytes <01000000 0300>` becomes `6 bytes`. */
export const withoutBytes = (text: string): string => text.replaceAll(HEXADECIMAL, '');
