import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { Action } from '../../../actions/registry';
import { printLatency, printMillis, printShare, printSpan } from './printLink';
import type { NetworkTexts, PresetName } from './texts';

/** Ready-made networks, each with what it does. */
export function PresetMenu({
  place,
  texts,
  onAct,
}: {
  place: PresetPlace;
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
    const next = NEXT[event.key]?.(index, items.length);
    if (next !== undefined) items[next]?.focus();
    else if (event.key === 'Escape') close();
    else {
      // Tab leaves the menu and goes on.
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
                onAct(presetActions(preset, place));
              }}
            >
              <b>{texts.preset[preset]}</b>
              <span>{saysOf(preset, place, texts)}</span>
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

const NEXT: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowDown: (index, count) => (index + 1) % count,
  ArrowUp: (index, count) => (index + count - 1) % count,
  Home: () => 0,
  End: (_index, count) => count - 1,
};

function saysOf(
  preset: PresetName,
  { members, target, isRaw }: PresetPlace,
  texts: NetworkTexts,
): string {
  const { presetSays } = texts;
  switch (preset) {
    case 'clean':
      return presetSays.clean(printLatency(NEAR));
    case 'lossy':
      return presetSays.lossy(printShare(WIFI.loss), printMillis(WIFI.jitter), isRaw);
    case 'twoCentres': {
      const { near, far } = centresOf(members);
      return presetSays.twoCentres(near.join(' '), far.join(' '), printLatency(FAR));
    }
    case 'asymmetric':
      return presetSays.asymmetric(target);
    case 'flapping':
      return presetSays.flapping(target, printSpan(ROUND / 2), printSpan(ROUND));
  }
}

/** Ready-made networks. Each is a handful of timeline actions, so that it can be undone and shared. */
export const PRESETS: readonly PresetName[] = [
  'clean',
  'lossy',
  'twoCentres',
  'asymmetric',
  'flapping',
];

/** One room: what a packet needs between two racks. */
export const NEAR = { kind: 'uniform', min: 1_000, max: 5_000 } as const;
/** One way between two European data centres that are some thousand kilometres apart. */
export const FAR = { kind: 'uniform', min: 30_000, max: 36_000 } as const;
export const WIFI = {
  latency: { kind: 'uniform', min: 3_000, max: 12_000 },
  jitter: 30_000,
  loss: 0.08,
} as const;
/** What else bare packets meet there; connections hide it. */
export const WIFI_RAW = { duplicate: 0.02, reorder: true } as const;
/** Out for half of this. */
export const ROUND = 3_000_000;

interface PresetPlace {
  /** In ring order; the first half stays in the first data centre. */
  readonly members: readonly string[];
  /** Whom the asymmetric and the flapping network are about: the leader where there is one. */
  readonly target: string;
  /** Something is cut or flaps, and has to be healed first. */
  readonly isBroken: boolean;
  /** Messages travel as bare packets. */
  readonly isRaw: boolean;
}

export function presetActions(
  preset: PresetName,
  { members, target, isBroken, isRaw }: PresetPlace,
): readonly Action[] {
  const healing: readonly Action[] = isBroken ? [{ do: 'heal' }] : [];
  const clean: readonly Action[] = [
    ...healing,
    { do: 'network', latency: NEAR, jitter: 0, loss: 0, duplicate: 0, reorder: false },
  ];
  const others = members.filter((name) => name !== target);
  switch (preset) {
    case 'clean':
      return clean;
    case 'lossy':
      return [...healing, { do: 'network', ...WIFI, ...(isRaw && WIFI_RAW) }];
    case 'twoCentres': {
      const { near, far } = centresOf(members);
      return [
        ...clean,
        ...near.flatMap((from) =>
          far.map((to): Action => ({ do: 'link', from, to, oneWay: false, latency: FAR })),
        ),
      ];
    }
    case 'asymmetric':
      return [
        ...clean,
        ...others.map((to): Action => ({ do: 'cut', from: target, to, oneWay: true })),
      ];
    case 'flapping':
      return [...clean, { do: 'flap', target, every: ROUND }];
  }
}

function centresOf(members: readonly string[]): {
  readonly near: readonly string[];
  readonly far: readonly string[];
} {
  const half = Math.ceil(members.length / 2);
  return { near: members.slice(0, half), far: members.slice(half) };
}
