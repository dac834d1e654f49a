/** What another runtime needs to give its programs this disk. */
export { excerptOf, namingOf, writeOf } from '../call-order.ts';
export { bytesOf, changedBlocks, contentOf, NO_CONTENT } from './content.ts';
export { withBytes, withHole, withSize } from './content.ts';
export { addInode, dropInode, entriesIn, entryOf, inodeOf, record, ROOT } from './disk.ts';
export { setEntry, updateInode } from './disk.ts';
export { cleanData, withContent, withFailedSync, writtenBack } from './file-data.ts';
export { withLayout } from './layout.ts';
export { changeNames } from './names.ts';
export { bytesOccupied, reserve, roomAt, unreserve } from './space.ts';
export { coveredBy, coveredByAll, makeDurable } from './sync.ts';
export { noteSought } from './sought.ts';
