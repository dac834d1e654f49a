/** Its later version, for `upgrade`. */
import { main } from './node.ts';

main(1);
