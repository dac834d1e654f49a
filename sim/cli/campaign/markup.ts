/** A template tag for HTML. It escapes every interpolated value that is not itself markup. */
import { escapeHtml } from '../../engine/index.ts';

export interface Markup {
  readonly source: string;
}

export type Content = string | number | Markup | readonly Content[];

export function markup(parts: TemplateStringsArray, ...contents: readonly Content[]): Markup {
  return { source: String.raw({ raw: parts }, ...contents.map(sourceOf)) };
}

function sourceOf(content: Content): string {
  if (typeof content !== 'object') return escapeHtml(String(content));
  return 'source' in content ? content.source : content.map(sourceOf).join('');
}
