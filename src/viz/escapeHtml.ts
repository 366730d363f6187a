/**
 * Escapes text for HTML or SVG content and double-quoted attributes. Control characters are
 * removed, because XML cannot represent most of them.
 */
export function escapeHtml(text: string): string {
  return text
    .replace(/[^\P{Cc}\n\t]/gu, '')
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
