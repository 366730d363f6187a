/** Strings near the limits of each format. */

import type { Random } from '../random';

const UUIDS = [3, 4, 5].map((version) => `A987FBC9-4bed-${version}078-8f07-9141ba07c9f3`).join('|');
const ISBNS = '0321751043|978-0321751041|0-8044-2957-X|978 0321751042';
const ADDRESSES =
  '10.0.0.1|10.0.0.300|010.0.0.1|::1|::ffff:1.2.3.4|fe80::1%eth0|1:2:3:4:5:6:7:8|00001::';
const TIMES =
  '2025-02-28T23:59:59Z|2025-02-29T00:00:00Z|2025-01-01t10:00:00.5+09:00|2025-01-01T24:00:00Z|2025-01-01T10:00:00';
const NAMES = `web|web-1.example.com|Web|a.b|1.2.3.4|a-b-c|한국.kr|example.com.|${'x'.repeat(63)}`;

export const FORMAT_SAMPLES: Readonly<Record<string, string>> = {
  bsonobjectid: '507f1f77bcf86cd799439011',
  uri: 'https://example.com:80/a?b#c|/path|example.com|mailto:a@b|http://[::1]/%41|*|http://u:p@a/',
  email: 'a@example.com|Kim <a.b@c>|"a b"@c|a@b (c)|a|한@b|a@[10.0.0.1]',
  hostname: NAMES,
  'k8s-short-name': NAMES,
  'k8s-long-name': NAMES,
  ipv4: ADDRESSES,
  ipv6: ADDRESSES,
  cidr: '10.0.0.0/8|10.0.0.1/33|::/128|010.0.0.0/08|10.0.0.0',
  mac: '01:23:45:67:89:ab|01-23-45-67-89-AB-cd-ef|0123.4567.89ab|0123456789ab',
  uuid: UUIDS,
  uuid3: UUIDS,
  uuid4: UUIDS,
  uuid5: UUIDS,
  isbn: ISBNS,
  isbn10: ISBNS,
  isbn13: ISBNS,
  creditcard: '4111 1111 1111 1111|378282246310005|5555555555554444|1234567812345670',
  ssn: '123-45-6789|123456789|123 45 6789',
  hexcolor: '#fff|A0b1C2|#ffff',
  rgbcolor: 'rgb(0,10,255)|rgb( 1 , 2 , 256 )',
  byte: 'YQ==|YWI=|YWJj|YQ|a-_b',
  password: 'secret',
  date: '2024-02-29|2025-02-29|2025-1-1|2025-12-31',
  duration: '1h30m|0|5|1.5s|3 days|2w|-1ms|1 year|P1D|5 minutes',
  'date-time': TIMES,
  datetime: TIMES,
  int32: '1',
  url: 'a',
};

export function generateText(random: Random, format = ''): string {
  const text = random.pick((FORMAT_SAMPLES[format] ?? 'a|web|Web|abc123|한글|a-b|10').split('|'));
  const at = random.integer(0, text.length);
  return random.weighted([
    [12, text],
    [4, text.slice(0, at) + random.pick([...'0a:.-/ %@_']) + text.slice(at)],
    [3, text.slice(0, at) + text.slice(at + 1)],
    [1, ''],
  ]);
}
