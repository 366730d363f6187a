import { type Piece, piecesOf, type Text } from './documents';

/** How many documents it has read, and at last all of them. */
export type ReadingNews = number | readonly Piece[];

/** A worker that takes texts apart; whoever does not want to wait ends it. */
addEventListener('message', ({ data }: MessageEvent<readonly Text[]>) => {
  const pieces: Piece[] = [];
  for (const text of data)
    for (const piece of piecesOf(text))
      if (pieces.push(piece) % 20 === 0) postMessage(pieces.length);
  postMessage(pieces);
});
