import type { Sentence } from '../../explain/activity/describeActivity';

/** A sentence of the feed, with its actor in that component's color. */
export function SentenceText({ sentence: { actor, parts } }: { readonly sentence: Sentence }) {
  return (
    <>
      <b className={`tone-${actor.tone}`}>{actor.name}</b>
      {parts.map((part, i) =>
        // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a sentence never move.
        part.isCode ? <code key={i}>{part.text}</code> : part.text,
      )}
    </>
  );
}
