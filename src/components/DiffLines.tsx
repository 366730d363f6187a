/**
 * Renders the lines of a diff, each of which starts with `+`, `-` or a space. That character is set
 * as `data-sign`, so that the parent element's CSS can color the line.
 */
export function DiffLines({ lines }: { readonly lines: readonly string[] }) {
  return lines.map((line, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the lines never move
    <span key={i} data-sign={line[0]}>{`${line}\n`}</span>
  ));
}
