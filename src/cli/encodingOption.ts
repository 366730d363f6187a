/** The `--encoding` option of every command that reads a user's files. */

import { Option } from 'commander';
import type { Decoder } from '../sim/base/text/decode';
import { createDecoder } from '../sim/base/text/encodings';
import { UsageError } from './errors';

export interface EncodingValues {
  readonly encoding?: Decoder | undefined;
}

export function createEncodingOption(): Option {
  const description =
    'the encoding of files that are not Unicode: cp949, windows-1252 or another WHATWG label';
  return new Option('--encoding <NAME>', description).argParser(parseEncoding);
}

function parseEncoding(label: string): Decoder {
  try {
    return createDecoder(label);
  } catch {
    throw new UsageError(`--encoding ${label}: write an encoding such as cp949 or windows-1252`);
  }
}
