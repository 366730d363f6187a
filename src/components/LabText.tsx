import { useOrreryState } from '../hooks/useOrrery';
import type { LocalizedText } from '../i18n/text';

/** Renders a lab's text: code is in backticks, and a blank line separates paragraphs. */
export function LabText({ text }: { readonly text: LocalizedText }) {
  const lang = useOrreryState(({ view }) => view.lang);
  return text[lang]
    .trim()
    .split(/\n\s*\n/)
    .map((paragraph) => (
      <p key={paragraph}>
        <CodeText text={paragraph} />
      </p>
    ));
}

/** Renders one line whose code is in backticks. */
export function CodeText({ text }: { readonly text: string }) {
  return text.split(/`([^`]+)`/).map((part, i) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered
    i % 2 === 1 ? <code key={i}>{part}</code> : part,
  );
}
