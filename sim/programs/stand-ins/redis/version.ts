/** The Redis version that the stand-in imitates. */
export const version = '7.0.15';
