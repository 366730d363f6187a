/** Somebody else's sentence with its false words struck through, lest they be learned. */
export function Struck({ text, wrong }: { text: string; wrong: string | undefined }) {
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
