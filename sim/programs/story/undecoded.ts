/** Binary messages that nothing could decode. */
import type { World } from '../../engine/index.ts';
import { conflictOf } from './history.ts';
import type { Line } from './timeline.ts';

const HEXADECIMAL = /(?<=\d bytes?) <[\da-f …]*>?/g;

/** In other tests, the bytes may be all that there is to show. */
export const hidesBytes = (world: World): boolean =>
  world.driver !== undefined || conflictOf(world).length > 0;

/** A frame of a WebSocket is a whole message, so its loss or delay says something. */
export const isUndecoded = ({ quotes: [said = ''], isTrouble }: Line): boolean =>
  /^[\d,]+ bytes? </.test(said) || (isTrouble !== true && /^WebSocket binary \d/.test(said));

/** `6 bytes <01000000 0300>` becomes `6 bytes`. */
export const withoutBytes = (text: string): string => text.replaceAll(HEXADECIMAL, '');
