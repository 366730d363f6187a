/** Puts a handout on paper: counts its pages, and opens the print dialog. */

/**
 * A printed lesson has one picture per clause; clauses that become true together share one. A page
 * ends with a question and the next opens with the run's answer; explanations are at the end.
 * The markup is a string, shared by printing and the HTML file, and all scenario text goes through
 * `escapeHtml`.
 */
export interface Handout {
  readonly title: string;
  readonly lang: string;
  readonly markup: string;
  readonly styles: string;
  /** The characters used, by font-family list. */
  readonly charsByFont: Map<string, string>;
}

/** No paper size is set; the margins suit both A4 and Letter. */
export const PAGE_RULE = '@page{margin:14mm 15mm}';

/**
 * Columns break like pages. Within the margins, A4 is the narrower paper, and Letter the shorter one
 * at 251 mm. The rest is a reserve for another machine's fonts.
 */
const PAGES_AS_COLUMNS = `
.handout{width:180mm;height:248mm;padding:0;columns:180mm;column-gap:0;column-fill:auto}
.handout section+section:not(.follows){margin-top:0;break-before:column}`;

/** Returns how many pages the handout needs on A4 or Letter, whichever is more. */
export async function countPages(handout: Handout): Promise<number> {
  await loadFonts(handout);
  const container = createContainer(handout, PAGES_AS_COLUMNS);
  container.className = 'offscreen';
  document.body.append(container);
  const { scrollWidth = 0, clientWidth = 0 } = container.shadowRoot?.firstElementChild ?? {};
  container.remove();
  return Math.round(scrollWidth / Math.max(1, clientWidth));
}

/**
 * Opens the print dialog. The page prints the handout until `signal` is aborted, because
 * `window.print()` does not block in every browser.
 */
export async function printHandout(handout: Handout, signal: AbortSignal): Promise<void> {
  await loadFonts(handout);
  signal.throwIfAborted();
  const container = Object.assign(createContainer(handout), { id: 'handout' });
  const printOnlySheet = createStyleSheet(
    `${PAGE_RULE}@media screen{#handout{display:none}}@media print{:root,:root body{background:none;color-scheme:light}body>:not(#handout){display:none}}`,
  );
  document.adoptedStyleSheets.push(printOnlySheet);
  document.body.append(container);
  signal.addEventListener('abort', () => {
    container.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter(
      (adopted) => adopted !== printOnlySheet,
    );
  });
  window.print();
}

/** Hidden content does not trigger font loading. */
async function loadFonts({ charsByFont }: Handout): Promise<void> {
  await Promise.all(
    [...charsByFont].map(([family, chars]) => document.fonts.load(`1em ${family}`, chars)),
  );
}

/** A shadow root keeps the page's styles out. */
function createContainer({ markup, styles }: Handout, extraStyles = ''): HTMLElement {
  const container = document.createElement('div');
  const shadowRoot = container.attachShadow({ mode: 'open' });
  shadowRoot.adoptedStyleSheets = [createStyleSheet(styles + extraStyles)];
  shadowRoot.innerHTML = markup;
  return container;
}

function createStyleSheet(rules: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  return sheet;
}
