/** Markup in which whatever is filled in stays text, unless it is markup itself. */

export interface Markup {
  readonly source: string;
}

export type Content = string | number | Markup | readonly Content[];

export function markup(parts: TemplateStringsArray, ...contents: readonly Content[]): Markup {
  return { source: String.raw({ raw: parts }, ...contents.map(sourceOf)) };
}

function sourceOf(content: Content): string {
  if (typeof content !== 'object') {
    return String(content).replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  }
  return 'source' in content ? content.source : content.map(sourceOf).join('');
}
