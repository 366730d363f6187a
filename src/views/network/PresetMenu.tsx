import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { Action } from '../../actions/registry';
import { describePreset, getPresetActions, PRESETS, type PresetContext } from './presets';
import type { NetworkTexts } from './texts';

/** A menu of network presets, each with a description. */
export function PresetMenu({
  context,
  texts,
  onAct,
}: {
  context: PresetContext;
  texts: NetworkTexts;
  onAct: (actions: readonly Action[]) => void;
}) {
  const [isOpen, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!isOpen) return;
    root.current?.querySelector<HTMLElement>('[role="menuitem"]')?.focus();
    const onPress = ({ target }: PointerEvent) => {
      if (target instanceof Node && root.current?.contains(target) === false) setOpen(false);
    };
    window.addEventListener('pointerdown', onPress);
    return () => window.removeEventListener('pointerdown', onPress);
  }, [isOpen]);

  function close(): void {
    setOpen(false);
    button.current?.focus();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const items = [...event.currentTarget.querySelectorAll<HTMLElement>('[role="menuitem"]')];
    const index = items.indexOf(document.activeElement as HTMLElement);
    const next = MENU_KEY_HANDLERS[event.key]?.(index, items.length);
    if (next !== undefined) items[next]?.focus();
    else if (event.key === 'Escape') close();
    else {
      // Tab closes the menu and moves focus as usual.
      if (event.key === 'Tab') setOpen(false);
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }

  return (
    <div className="net-presets" ref={root}>
      <button
        ref={button}
        type="button"
        className="btn"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {texts.presets}
      </button>
      {isOpen && (
        <div className="net-menu" role="menu" aria-label={texts.presets} onKeyDown={onKeyDown}>
          {PRESETS.map((preset) => (
            <button
              key={preset}
              type="button"
              role="menuitem"
              tabIndex={-1}
              data-preset={preset}
              onClick={() => {
                close();
                onAct(getPresetActions(preset, context));
              }}
            >
              <b>{texts.preset[preset]}</b>
              <span>{describePreset(preset, context, texts)}</span>
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

const MENU_KEY_HANDLERS: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowDown: (index, count) => (index + 1) % count,
  ArrowUp: (index, count) => (index + count - 1) % count,
  Home: () => 0,
  End: (_index, count) => count - 1,
};
