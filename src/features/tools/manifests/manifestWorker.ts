/** A worker that parses manifest files. It is canceled by terminating it. */

import {
  type ManifestDocument,
  type ManifestFile,
  parseManifestDocuments,
} from '../../../scenario/read/manifestDocuments';

/** The number of documents parsed so far, or finally all of them. */
export type ParserMessage = number | readonly ManifestDocument[];

addEventListener('message', ({ data }: MessageEvent<readonly ManifestFile[]>) => {
  const docs: ManifestDocument[] = [];
  for (const file of data)
    for (const doc of parseManifestDocuments(file))
      if (docs.push(doc) % 20 === 0) postMessage(docs.length);
  postMessage(docs);
});
