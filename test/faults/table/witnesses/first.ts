/** The first version of the witness on Node. */
import { main } from './node.ts';

main(0);
