/** The public names of `schism/shrink`. */
export { shrink, variantOf } from '../shrink/steps/index.ts';
export type { ShrinkRequest, Shrunk, Variant } from '../shrink/steps/index.ts';
