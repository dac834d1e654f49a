/** Each source holds both a bug and its fix. The environment says from when on the fix applies. */
const { FIXED, FIXED_FROM = 'Infinity', MISTAKE } = process.env;

/** FIXED_FROM is in milliseconds since the simulated wall clock began. */
export const fixed = (): boolean =>
  FIXED === '1' || Date.now() - Date.UTC(2026, 0, 1) >= Number(FIXED_FROM);

/** For a source that several pairs share: whether it makes this mistake now. */
export const mistake = (name: string): boolean => MISTAKE === name && !fixed();
