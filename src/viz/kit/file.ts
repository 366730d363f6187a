/** A file on a machine, and the folder that it stands in. */

import { type Area, area } from '../geometry';
import { fitMarkText, type Mark, type Tone } from '../marks';
import { createIcon } from './icons';
import { createKitMark, type KitItem } from './kitMark';
import { pathData } from './paths';

export interface FileItem extends KitItem {
  /** A file in the tone `fail` shows a warning instead of its lines. */
  readonly tone: Tone;
}

export function createFileMark(file: FileItem, bounds: Area): Mark {
  const { width, height } = bounds;
  const fold = 0.3 * width;
  const outline = { stroke: 'tone', strokeWidth: 1.2 } as const;
  const lines = [0.4, 0.56, 0.72].map(
    (y, i) => pathData`M${0.2 * width} ${y * height}h${(i === 1 ? 0.6 : 0.42) * width}`,
  );
  return createKitMark('file', file, file.tone, bounds, {
    parts: [
      {
        ...outline,
        fill: 'card',
        path: pathData`M0 0H${width - fold}l${fold} ${fold}V${height}H0z`,
      },
      { ...outline, path: pathData`M${width - fold} 0v${fold}h${fold}` },
      ...(file.tone === 'fail'
        ? createIcon('warning', { x: width / 2, y: 0.58 * height }, 0.26 * width)
        : [{ ...outline, path: lines.join('') }]),
    ],
  });
}

/** The back, the files and the front with the path. A low folder is only a tray of files. */
export function createFolderMarks(
  folder: KitItem & { readonly path: string },
  files: readonly FileItem[],
  bounds: Area,
): Mark[] {
  const { x, y, width, height } = bounds;
  const body = { radius: 3, fill: 'panel', stroke: 'edge', strokeWidth: 1 } as const;
  const frontHeight = height >= 44 ? 24 : 0;
  const fileHeight = frontHeight > 0 ? height - frontHeight + 1 : height - 6;
  const tab = frontHeight > 0 && width >= 160 ? 40 : 6;
  const pitch = Math.min(fileHeight + 4, (width - tab - 2) / files.length);
  const sheets = files.map((file, i) =>
    createFileMark(
      file,
      area(x + tab + i * pitch, y + (frontHeight ? 0 : 3), 0.78 * pitch, fileHeight),
    ),
  );
  const left = frontHeight > 0 ? 4 : tab + files.length * pitch;
  const texts = fitMarkText(
    [folder.path, folder.path.replace(/.*\//, '…/'), folder.path.replace(/.*\//, '')],
    [12],
    width - left - 4,
    {
      x: (left + width - 4) / 2,
      y: (frontHeight || height) / 2,
      className: 'mono quiet middle',
    },
  );
  if (frontHeight === 0)
    return [createKitMark('folder', folder, 'muted', bounds, { body, texts }), ...sheets];
  const path = pathData`M0 ${height - 4}V7l3 -3H28l7 7H${width - 3}l3 3V${height - 4}z`;
  const front = area(x, y + height - frontHeight, width, frontHeight);
  return [
    createKitMark('folder', { id: `${folder.id} back` }, 'muted', bounds, {
      parts: [{ path, fill: 'tint', stroke: 'edge', strokeWidth: 1 }],
    }),
    ...sheets,
    createKitMark('folder', folder, 'muted', front, { body, texts }),
  ];
}
