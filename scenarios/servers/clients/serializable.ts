/** The same workload, with reads that a member answers without asking the leader. */
import type { ClientTools } from 'schism';
import { writeAndRead } from './register.ts';

export default (tools: ClientTools) => writeAndRead(tools, true);
