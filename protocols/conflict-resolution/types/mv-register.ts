/**
 * A multi-value register with dotted version vectors (Preguiça et al., PODC 2012). A version is
 * identified by its server and counter, separately from what its client had seen. Two concurrent
 * writes through the same server therefore remain siblings.
 */
import { emptyStore, dotOf, mergeStores, storeOf, type DotStore } from './dots.ts';
import type { ReplicatedType } from './type.ts';
import { readSiblings } from './version-vector.ts';

export const mvRegister: ReplicatedType<DotStore> = {
  initial: emptyStore,
  update(_state, { type, value = null }, { node, counter, context }) {
    if (type !== 'put' && type !== 'delete') return null;
    const dot = dotOf(node, counter);
    const written = storeOf(type === 'put' ? { [dot]: value } : {}, [dot]);
    if (context === null) return written;
    return mergeStores({ dots: {}, context: context as DotStore['context'] }, written);
  },
  merge: mergeStores,
  value: ({ dots }) => readSiblings(Object.values(dots)),
  /** It has the replaced dots too, because the write may go to a replica that still has them. */
  contextOf: ({ context }) => context,
};
