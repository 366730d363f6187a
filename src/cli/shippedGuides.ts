/** Reads the built-in guides in `public/guides`, with the same parser as users' own guides. */

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { readGuides } from '../scenario/guides/readGuides';
import { formatGuideProblem } from '../scenario/guides/types';
import { listFolder, readClusters } from './course';
import { GUIDES_DIR } from './packageFiles';

/** Returns the guide as a scenario document. Throws if parsing reports any error or warning. */
export function readShippedGuide(id: string): object {
  const root = fileURLToPath(GUIDES_DIR);
  const files = listFolder(root, id).map(({ path }) => ({
    path,
    bytes: readFileSync(root + path),
  }));
  const { guides, problems } = readGuides(files, readClusters());
  const complaints = [...problems, ...guides.flatMap(({ warnings }) => warnings)];
  const [guide] = guides;
  if (guide?.id === id && complaints.length === 0) return guide.document;
  throw new Error(complaints.map(formatGuideProblem).join('\n') || `${id} must hold one guide`);
}
