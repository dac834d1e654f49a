/** The product's name, with which the header of every page begins. */
import type { JSX } from 'preact';

export function Brand(): JSX.Element {
  return <span class="brand">Schism</span>;
}
