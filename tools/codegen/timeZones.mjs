// Writes src/sim/kube/api/timeZones.json from a compiled time zone database: node tools/codegen/timeZones.mjs FOLDER
import { readFileSync, writeFileSync } from 'node:fs';

const readLines = (name) =>
  readFileSync(`${process.argv[2]}/${name}`, 'latin1').trimEnd().split('\n');
const zones = {};
for (const [kind, zone, alias] of readLines('tzdata.zi').map((line) => line.split(' '))) {
  // A line `Z NAME` starts a zone, and `L NAME ALIAS` gives one another name.
  if (kind !== 'Z' && kind !== 'L') continue;
  // A zone file ends with the rule for future times (RFC 8536, 3.3). The time zone abbreviations
  // are not needed.
  const [offsets, ...changes] = readLines(zone).at(-1).split(',');
  const rule = [offsets.replace(/<.*?>|[a-z]+/gi, ' ').trim(), ...changes].join();
  zones[rule] = [...(zones[rule] ?? []), kind === 'Z' ? zone : alias];
}
for (const rule in zones) zones[rule] = zones[rule].sort().join(' ');
writeFileSync('src/sim/kube/api/timeZones.json', `${JSON.stringify(zones, null, 2)}\n`);
