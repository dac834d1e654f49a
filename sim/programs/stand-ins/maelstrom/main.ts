/** A service of Maelstrom as a program. */
import { start } from './start.ts';

start();
