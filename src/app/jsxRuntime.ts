/**
 * Wraps React's JSX runtime to add `translate="no"` to code, monospace text and drawings, so that a
 * browser's page translation leaves commands and names alone. The build uses this runtime for every
 * component. An element's own `translate` takes precedence.
 */

import type { ElementType, Key, ReactElement } from 'react';
import { jsx as reactJsx, jsxs as reactJsxs } from 'react/jsx-runtime';

export { Fragment } from 'react/jsx-runtime';

interface Props {
  readonly className?: string;
  readonly value?: unknown;
  readonly children?: unknown;
}

/** Includes `svg`, because a drawing is laid out for the widths of its original labels. */
const VERBATIM_TAGS: ReadonlySet<string> = new Set(['code', 'kbd', 'pre', 'samp', 'svg']);
const MONOSPACE_CLASS = /(^| )mono( |$)/;

function markVerbatim(type: ElementType, props: Props): object {
  if (typeof type !== 'string') return props;
  const isVerbatim =
    VERBATIM_TAGS.has(type) ||
    // This option shows its value. Without the attribute, a translation would even change it.
    (type === 'option' && (props.value === undefined || props.value === props.children)) ||
    (props.className !== undefined && MONOSPACE_CLASS.test(props.className));
  return isVerbatim ? { translate: 'no', ...props } : props;
}

export function jsx(type: ElementType, props: Props, key?: Key): ReactElement {
  return reactJsx(type, markVerbatim(type, props), key);
}

export function jsxs(type: ElementType, props: Props, key?: Key): ReactElement {
  return reactJsxs(type, markVerbatim(type, props), key);
}

/** The development server's entry. */
export function jsxDEV(type: ElementType, props: Props, key: Key | undefined, isStatic: boolean) {
  return (isStatic ? jsxs : jsx)(type, props, key);
}
