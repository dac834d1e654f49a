/** The public names of `schism/shrink`. */
export { shrink, variantOf } from '../search/shrink/index.ts';
export type { ShrinkRequest, Shrunk, Variant } from '../search/shrink/index.ts';
