/** What the code that runs programs needs of the stand-ins. `index.ts` is what users import. */
export { missingPeer } from './peers.ts';
export type { Statement } from './postgres-server/statements.ts';
export { decode, encode, errorField, int32, textAt } from './postgres/messages.ts';
export { afterSteps, repliesTo } from './servers/after-setup.ts';
export { choosePostgres } from './servers/index.ts';
export type { Mail } from './smtp/mailbox.ts';
