/** The viewer shows the fields of each node's state. */
import { fieldsPanel } from '../common/index.ts';

export const panels = { 'unique-ids': fieldsPanel };
