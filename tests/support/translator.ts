/**
 * Imitates Chrome's translator once: each run of text that may be translated is replaced with
 * `<font>` elements. The "translation" is the same text, so that it can be compared with the
 * original. The function has no outer references, so that a browser test can send it to the page.
 */
export function translatePage(root: Node = document.body): void {
  if (root instanceof Element && root.matches('[translate="no"], font, textarea, style')) return;
  let font: Element | null = null;
  for (const node of [...root.childNodes]) {
    if (!(node instanceof Text)) {
      font = null;
      translatePage(node);
    } else if (font !== null) {
      font.textContent += node.data;
      node.remove();
    } else if (node.data.trim() !== '') {
      const outer = document.createElement('font');
      font = outer.appendChild(document.createElement('font'));
      font.textContent = node.data;
      node.replaceWith(outer);
    }
  }
}
