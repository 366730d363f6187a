import './verdicts.css';
import { useMemo, useState } from 'react';
import type { Fragment, Wording } from '../../types';

/** What ties a message to whatever shows its nodes: a fragment lights the nodes that it counts, a node its fragments. */
export interface Link {
  /** The fragment that is pointed at, else the one that was pressed. */
  readonly lit: Fragment | null;
  readonly pressed: Fragment | null;
  /** The node that is pointed at, else the one that was picked; '' = none. */
  readonly node: string;
  readonly picked: string;
  point(at: Fragment | null): void;
  press(fragment: Fragment | null): void;
  pointNode(name: string): void;
  pick(name: string): void;
}

/** Fragments are remembered by their reasons, so that one stays lit from attempt to attempt. */
export function useLink(wording: Wording): Link {
  const [pointed, point] = useState<Fragment | null>(null);
  const [kept, press] = useState<Fragment | null>(null);
  const [hovered, pointNode] = useState('');
  const [picked, pick] = useState('');
  return useMemo(() => {
    const again = (old: Fragment | null) =>
      fragmentsOf(wording).find(({ of, reason }) => of === old?.of && reason === old.reason) ??
      null;
    const pressed = again(kept);
    const lit = again(pointed) ?? pressed;
    return { lit, pressed, node: hovered || picked, picked, point, press, pointNode, pick };
  }, [wording, pointed, kept, hovered, picked]);
}

export function fragmentsOf(wording: Wording): readonly Fragment[] {
  return wording.filter((piece) => typeof piece !== 'string');
}

const counted = new WeakMap<Fragment, ReadonlySet<string>>();

export function counts(fragment: Fragment | null, node: string): boolean {
  if (fragment === null || node === '') return false;
  const nodes = counted.get(fragment) ?? new Set(fragment.nodes);
  counted.set(fragment, nodes);
  return nodes.has(node);
}

/** a, b, … z, aa: before a fragment, and beside each node that it counts. */
export function letterOf(index: number): string {
  const last = String.fromCharCode(97 + (index % 26));
  return index < 26 ? last : letterOf(Math.floor(index / 26) - 1) + last;
}

/** The text of `FailedScheduling`, letter for letter: whoever copies it gets nothing else. */
export function FailedMessage({ wording, link }: { wording: Wording; link: Link }) {
  const fragments = fragmentsOf(wording);
  return (
    <p className="failed-message mono" lang="en">
      {wording.map((piece) => {
        if (typeof piece === 'string') return piece;
        const toggle = () => link.press(link.pressed === piece ? null : piece);
        return (
          // biome-ignore lint/a11y/useSemanticElements: a button does not break across lines with its sentence
          <span
            key={`${piece.of} ${piece.reason}`}
            role="button"
            tabIndex={0}
            aria-pressed={link.pressed === piece}
            data-fragment={piece.of}
            data-letter={piece.of === 'filter' ? letterOf(fragments.indexOf(piece)) : undefined}
            data-lit={link.lit === piece || (link.lit === null && counts(piece, link.node))}
            onClick={toggle}
            onKeyDown={(event) => {
              if (event.key !== 'Enter' && event.key !== ' ') return;
              event.preventDefault();
              toggle();
            }}
            onPointerEnter={() => link.point(piece)}
            onPointerLeave={() => link.point(null)}
            onFocus={() => link.point(piece)}
            onBlur={() => link.point(null)}
          >
            {piece.text}
          </span>
        );
      })}
    </p>
  );
}
