/** Quotes a claim with its false part struck through, so that readers do not learn it. */
export function StruckText({ text, wrong }: { text: string; wrong: string | undefined }) {
  if (wrong === undefined) return text;
  const [before, after] = text.split(wrong);
  return (
    <>
      {before}
      <del>{wrong}</del>
      {after}
    </>
  );
}
