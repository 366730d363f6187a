/**
 * Defines widgets: the elements of a tutorial for which Markdown has no syntax (alerts, tabs, tasks
 * and footnotes). In the stored Markdown and in the HTML made from it, each widget is a custom tag
 * such as `<guide-tab name="Linux">`.
 */

export const ALERT_KINDS = ['note', 'tip', 'important', 'warning', 'caution'] as const;
export type AlertKind = (typeof ALERT_KINDS)[number];

export type Widget =
  /** If `title` is empty, the name of `kind` is shown, in the reader's language. */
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

/**
 * Returns the widget for a tag, or null if it is not a widget tag. The HTML parser lowercases
 * attribute names, hence `isdone`.
 */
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

/**
 * Returns the index of the tab to show first. The simulated machines run Debian, so a tab for Linux
 * or Bash is preferred.
 */
export function chooseDefaultTab(names: readonly string[]): number {
  // If no name matches, `Math.max` turns -1 into 0, the first tab.
  return Math.max(
    0,
    names.findIndex((name) => /linux|리눅스|debian|데비안|ubuntu|우분투|bash/i.test(name)),
  );
}
