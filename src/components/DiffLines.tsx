/** Lines that start with `+`, `-` or a space. The element around them colors them by `data-sign`. */
export function DiffLines({ lines }: { readonly lines: readonly string[] }) {
  return lines.map((line, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the lines never move
    <span key={i} data-sign={line[0]}>{`${line}\n`}</span>
  ));
}
