/**
 * Makes text safe as the content of an element or of an attribute in double quotes. It is in the
 * engine because that is the lowest folder that the viewer, the advisor and the CLI may import.
 */
export function escapeHtml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}
