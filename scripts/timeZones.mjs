// Writes src/kube/timeZones.json from a compiled time zone database: node scripts/timeZones.mjs FOLDER
import { readFileSync, writeFileSync } from 'node:fs';

const read = (name) => readFileSync(`${process.argv[2]}/${name}`, 'latin1').trimEnd().split('\n');
const zones = {};
for (const [kind, zone, alias] of read('tzdata.zi').map((line) => line.split(' '))) {
  if (kind !== 'Z' && kind !== 'L') continue;
  // A zone's file ends with its lasting rule (RFC 8536, 3.3); what its times are called is of no use here.
  const [offsets, ...changes] = read(zone).at(-1).split(',');
  const rule = [offsets.replace(/<.*?>|[a-z]+/gi, ' ').trim(), ...changes].join();
  zones[rule] = [...(zones[rule] ?? []), kind === 'Z' ? zone : alias];
}
for (const rule in zones) zones[rule] = zones[rule].sort().join(' ');
writeFileSync('src/kube/timeZones.json', `${JSON.stringify(zones, null, 2)}\n`);
