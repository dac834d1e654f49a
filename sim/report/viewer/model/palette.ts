/** The colours of terms, views and ballots. The number is always shown beside the colour. */

/** Okabe and Ito's colour-blind-safe palette, without black. */
const PALETTE = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#b8a800'];

export function termColour(epoch: number): string {
  return PALETTE[Math.abs(epoch) % PALETTE.length] as string;
}

/** A text colour that is legible on the epoch's colour. */
export function inkOn(epoch: number): string {
  return termColour(epoch) === PALETTE[0] ? '#fff' : '#000';
}
