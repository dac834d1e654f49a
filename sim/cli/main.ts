/** The command line, from the sources. The build replaces this file with an entry of the bundle. */
import { start } from './start.ts';

await start();
