import './pictureSelect.css';
import type { ComponentProps, ReactElement } from 'react';

interface PictureSelectProps extends ComponentProps<'select'> {
  /** What the closed menu says. */
  readonly text: string;
}

/**
 * A menu in the font and size of the picture around it. iOS zooms in on a select with letters under
 * 16 px, so the select itself lies unseen over the text.
 */
export function PictureSelect({ text, style, ...select }: PictureSelectProps): ReactElement {
  return (
    <span className="picture-select" style={style}>
      <span aria-hidden="true">{text}</span>
      <select {...select} />
    </span>
  );
}
