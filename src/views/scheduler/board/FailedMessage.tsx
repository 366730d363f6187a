/** The interactive `FailedScheduling` message. */

import './filterResults.css';
import { useMemo, useState } from 'react';
import type { MessageFragment, MessageParts } from '../../../sim/control-plane/scheduler/types';

/**
 * Links a message with a view of its nodes: a fragment highlights the nodes that it counts, and a
 * node highlights its fragments.
 */
export interface MessageHighlight {
  /** The hovered fragment, or else the pressed one. */
  readonly highlighted: MessageFragment | null;
  readonly pressed: MessageFragment | null;
  /** The hovered node, or else the picked one, or ''. */
  readonly node: string;
  readonly pickedNode: string;
  hoverFragment(fragment: MessageFragment | null): void;
  press(fragment: MessageFragment | null): void;
  hoverNode(name: string): void;
  pick(name: string): void;
}

/** Fragments are tracked by reason, so that one stays highlighted across attempts. */
export function useMessageHighlight(parts: MessageParts): MessageHighlight {
  const [hoveredFragment, hoverFragment] = useState<MessageFragment | null>(null);
  const [lastPressed, press] = useState<MessageFragment | null>(null);
  const [hovered, hoverNode] = useState('');
  const [picked, pick] = useState('');
  return useMemo(() => {
    const findCurrent = (old: MessageFragment | null) =>
      getFragments(parts).find(({ of, reason }) => of === old?.of && reason === old.reason) ?? null;
    const pressed = findCurrent(lastPressed);
    const highlighted = findCurrent(hoveredFragment) ?? pressed;
    return {
      highlighted,
      pressed,
      node: hovered || picked,
      pickedNode: picked,
      hoverFragment,
      press,
      hoverNode,
      pick,
    };
  }, [parts, hoveredFragment, lastPressed, hovered, picked]);
}

export function getFragments(parts: MessageParts): readonly MessageFragment[] {
  return parts.filter((part) => typeof part !== 'string');
}

const nodeSetCache = new WeakMap<MessageFragment, ReadonlySet<string>>();

export function fragmentCountsNode(fragment: MessageFragment | null, node: string): boolean {
  if (fragment === null || node === '') return false;
  const nodes = nodeSetCache.get(fragment) ?? new Set(fragment.nodes);
  nodeSetCache.set(fragment, nodes);
  return nodes.has(node);
}

/**
 * Returns a, b, … z, aa. The letter is shown before a fragment and beside each node that it counts.
 */
export function getFragmentLetter(index: number): string {
  const last = String.fromCharCode(97 + (index % 26));
  return index < 26 ? last : getFragmentLetter(Math.floor(index / 26) - 1) + last;
}

/** Renders the `FailedScheduling` text exactly, so copying it yields nothing extra. */
export function FailedMessage({
  messageParts: parts,
  highlight,
}: {
  messageParts: MessageParts;
  highlight: MessageHighlight;
}) {
  const fragments = getFragments(parts);
  return (
    <p className="failed-message mono" lang="en">
      {parts.map((part) => {
        if (typeof part === 'string') return part;
        const toggle = () => highlight.press(highlight.pressed === part ? null : part);
        return (
          // biome-ignore lint/a11y/useSemanticElements: a button does not break across lines with its sentence
          <span
            key={`${part.of} ${part.reason}`}
            role="button"
            tabIndex={0}
            aria-pressed={highlight.pressed === part}
            data-fragment={part.of}
            data-letter={
              part.of === 'filter' ? getFragmentLetter(fragments.indexOf(part)) : undefined
            }
            data-lit={
              highlight.highlighted === part ||
              (highlight.highlighted === null && fragmentCountsNode(part, highlight.node))
            }
            onClick={toggle}
            onKeyDown={(event) => {
              if (event.key !== 'Enter' && event.key !== ' ') return;
              event.preventDefault();
              toggle();
            }}
            onPointerEnter={() => highlight.hoverFragment(part)}
            onPointerLeave={() => highlight.hoverFragment(null)}
            onFocus={() => highlight.hoverFragment(part)}
            onBlur={() => highlight.hoverFragment(null)}
          >
            {part.text}
          </span>
        );
      })}
    </p>
  );
}
