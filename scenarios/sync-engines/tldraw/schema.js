import { createRecordType, StoreSchema } from '@tldraw/store';

export const Note = createRecordType('note', { scope: 'document' });
export const schema = StoreSchema.create({ note: Note });
