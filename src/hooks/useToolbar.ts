import { type KeyboardEvent, type RefObject, useCallback, useLayoutEffect, useRef } from 'react';

const TOOL_SELECTOR = '[data-tool]';

/**
 * Roving focus for a toolbar: it is one Tab stop, ← and → move between tools, and Home and End jump
 * to the ends. If activating a tool removes it, focus stays in the toolbar.
 */
export function useToolbar(): {
  readonly ref: RefObject<HTMLDivElement | null>;
  /** Event handlers for the toolbar element. */
  readonly handlers: {
    readonly onKeyDown: (event: KeyboardEvent) => void;
    readonly onFocus: (event: { readonly target: EventTarget }) => void;
    readonly onBlur: () => void;
    readonly onClick: (event: { readonly target: EventTarget; readonly detail: number }) => void;
  };
  /** Blurs the focused tool, so that the page's shortcuts apply again. */
  readonly releaseFocus: () => void;
} {
  const ref = useRef<HTMLDivElement>(null);
  const activeIndex = useRef(0);
  const hasFocus = useRef(false);

  // After every render, exactly one tool is reachable with Tab.
  useLayoutEffect(() => {
    const tools = queryTools(ref.current);
    if (tools.length === 0) return;
    activeIndex.current = Math.min(activeIndex.current, tools.length - 1);
    tools.forEach((tool, i) => {
      tool.tabIndex = i === activeIndex.current ? 0 : -1;
    });
    if (hasFocus.current && document.activeElement === document.body)
      tools[activeIndex.current]?.focus();
  });

  const onKeyDown = useCallback((event: KeyboardEvent) => {
    const tools = queryTools(ref.current);
    const from = tools.indexOf(event.target as HTMLElement);
    if (from < 0 || event.altKey || event.shiftKey || event.ctrlKey || event.metaKey) return;
    const last = tools.length - 1;
    const to = {
      ArrowLeft: Math.max(0, from - 1),
      ArrowRight: Math.min(last, from + 1),
      Home: 0,
      End: last,
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    tools[to]?.focus();
  }, []);

  const onFocus = useCallback(({ target }: { readonly target: EventTarget }) => {
    hasFocus.current = true;
    const tools = queryTools(ref.current);
    const index = tools.indexOf(target as HTMLElement);
    if (index < 0) return;
    activeIndex.current = index;
    tools.forEach((tool, i) => {
      tool.tabIndex = i === index ? 0 : -1;
    });
  }, []);

  /**
   * Deferred, so that if the focused tool was removed, the render that removed it can restore focus
   * first.
   */
  const onBlur = useCallback(() => {
    setTimeout(() => {
      hasFocus.current = ref.current?.contains(document.activeElement) ?? false;
    });
  }, []);

  /**
   * A pointer click releases focus, so that Space toggles playback instead of pressing the same
   * button again.
   */
  const onClick = useCallback(
    ({ target, detail }: { readonly target: EventTarget; readonly detail: number }) => {
      const tool =
        target instanceof HTMLElement
          ? target.closest<HTMLElement>(`button${TOOL_SELECTOR}`)
          : null;
      if (detail === 0 || tool === null) return;
      hasFocus.current = false;
      tool.blur();
    },
    [],
  );

  const releaseFocus = useCallback(() => {
    hasFocus.current = false;
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  }, []);

  return { ref, handlers: { onKeyDown, onFocus, onBlur, onClick }, releaseFocus };
}

function queryTools(toolbar: HTMLElement | null): HTMLElement[] {
  return toolbar === null ? [] : [...toolbar.querySelectorAll<HTMLElement>(TOOL_SELECTOR)];
}
