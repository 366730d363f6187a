/**
 * The parts of a text for which Markdown has no element: alerts, tabs, tasks and footnotes. In a
 * document's Markdown and in the HTML made from it, each is a tag such as `<guide-tab name="Linux">`.
 */

export const ALERT_KINDS = ['note', 'tip', 'important', 'warning', 'caution'] as const;
export type AlertKind = (typeof ALERT_KINDS)[number];

export type Widget =
  /** An empty `title` stands for the name of the kind, in the reader's language. */
  | { readonly type: 'alert'; readonly kind: AlertKind; readonly title: string }
  | { readonly type: 'tab'; readonly name: string }
  | { readonly type: 'task'; readonly isDone: boolean }
  | { readonly type: 'tabs' | 'footnotes' };

const TAG_PREFIX = 'guide-';
/** One opening or closing tag. The group is the slash of a closing one. */
export const WIDGET_TAG = /^<(\/?)guide-(?:alert|tabs?|task)(?: [^<>]*)?>$/;

/** Returns the opening and the closing tag. */
export function formatWidgetTags({ type, ...fields }: Widget): [string, string] {
  const escapeValue = (value: unknown) =>
    String(value).replace(/[&<>"|]/g, (character) => `&#${character.charCodeAt(0)};`);
  const attributes = Object.entries(fields).map(
    ([key, value]) => ` ${key}="${escapeValue(value)}"`,
  );
  return [`<${TAG_PREFIX}${type}${attributes.join('')}>`, `</${TAG_PREFIX}${type}>`];
}

/** Returns null for any other tag. The HTML parser gives the attributes' names in lower case. */
export function readWidget(
  tag: string,
  attributes: Readonly<Record<string, string>>,
): Widget | null {
  const type = tag.startsWith(TAG_PREFIX) ? tag.slice(TAG_PREFIX.length) : '';
  const { kind, title = '', name = '', isdone } = attributes;
  if (type === 'alert')
    return { type, kind: ALERT_KINDS.find((known) => known === kind) ?? 'note', title };
  if (type === 'tab') return { type, name };
  if (type === 'task') return { type, isDone: isdone === 'true' };
  return type === 'tabs' || type === 'footnotes' ? { type } : null;
}

/** Tabs are alternatives. The simulated machines run Debian, so a tab for it wins over the first. */
export function chooseDefaultTab(names: readonly string[]): number {
  // Without such a tab, the index -1 becomes that of the first.
  return Math.max(
    0,
    names.findIndex((name) => /linux|리눅스|debian|데비안|ubuntu|우분투|bash/i.test(name)),
  );
}
