/** What the options of curl and wget put into a request. No request is made. */

import { expect, test } from 'vitest';
import {
  readCurlClient,
  readWgetClient,
} from '../../../../../src/sim/nodes/shell/commands/httpOptions';
import { parseOptions } from '../../../../../src/sim/nodes/shell/commands/options';
import type { Context } from '../../../../../src/sim/nodes/shell/state';

const FORM = 'application/x-www-form-urlencoded';
const OPTION_SPEC =
  'd= H= json= data-raw= oauth2-bearer= k header= post-data= no-check-certificate';

const toOptions = (args: string[]) => parseOptions({ name: 'client', args }, OPTION_SPEC);

/** A shell without variables, whose standard input has two lines. */
const createContext = (isGnu: boolean) =>
  ({
    isGnu,
    run: { files: {} },
    task: { variables: {}, exported: [] },
    frame: { env: {} },
    memory: { input: 'a\nb\n' },
  }) as unknown as Context;

test.each([
  [['-d', 'a=1', '-d', 'b=2'], { body: 'a=1&b=2', headers: { 'content-type': FORM } }],
  [['-d', '@-'], { body: 'ab' }],
  [['--data-raw', '@-'], { body: '@-' }],
  [['--json', '@-'], { body: 'a\nb\n', headers: { 'content-type': 'application/json' } }],
  [['--json', '{}', '-H', 'Content-Type: a/b'], { headers: { 'content-type': 'a/b' } }],
  [['-H', 'Authorization: Bearer abc'], { token: 'abc', isInsecure: false }],
  [['--oauth2-bearer', 'abc', '-k'], { token: 'abc', isInsecure: true }],
])('curl with %j sends %j', (args, client) => {
  expect(readCurlClient(createContext(true), toOptions(args))).toMatchObject(client);
});

test.each([
  ['GNU', ['--post-data', 'a=1'], { body: 'a=1', isInsecure: false }],
  ['GNU', ['--no-check-certificate'], { isInsecure: true }],
  ['BusyBox', ['--header', 'Accept: a/b'], { headers: { accept: 'a/b' }, isInsecure: true }],
])("%s's wget with %j sends %j", (flavor, args, client) => {
  expect(readWgetClient(createContext(flavor === 'GNU'), toOptions(args))).toMatchObject(client);
});
