/** Entry point of a Maelstrom service. */
import { start } from './start.ts';

start();
