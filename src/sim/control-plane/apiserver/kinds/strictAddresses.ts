/**
 * StrictIPCIDRValidation rejects addresses that programs read in different ways (apimachinery
 * util/validation/ip.go, IsValidIPForLegacyField and IsValidCIDRForLegacyField).
 */

import { cidrToPrefix, ipToBits } from '../../../base/network/addressBits';
import type { KubeObject } from '../../../kube/api/types';
import { type FieldErrors, invalidValue } from './fieldErrors';

/** `*` stands for the items of a list. */
const ADDRESS_FIELDS: Readonly<Record<string, readonly string[]>> = {
  Service: ['spec.clusterIPs.*', 'spec.externalIPs.*', 'spec.loadBalancerSourceRanges.*'],
  Endpoints: ['subsets.*.addresses.*.ip', 'subsets.*.notReadyAddresses.*.ip'],
  EndpointSlice: ['endpoints.*.addresses.*'],
  Node: ['spec.podCIDRs.*'],
  NetworkPolicy: ['spec.ingress.*.from.*.ipBlock', 'spec.egress.*.to.*.ipBlock'].flatMap(
    (block) => [`${block}.cidr`, `${block}.except.*`],
  ),
};
const POD_SPEC_FIELDS = ['dnsConfig.nameservers.*', 'hostAliases.*.ip'];
const IPV4_MAPPED_PREFIX = `${'0'.repeat(80)}${'1'.repeat(16)}`;

/** An address that the object already had stays valid. */
export function validateStrictAddresses(
  type: string,
  podSpecPath: readonly string[] | undefined,
  object: KubeObject,
  before: KubeObject | null,
): FieldErrors {
  const patterns = podSpecPath
    ? POD_SPEC_FIELDS.map((field) => [...podSpecPath, field].join('.'))
    : (ADDRESS_FIELDS[type] ?? []);
  return patterns.flatMap((pattern) => {
    const keys = pattern.split('.');
    return collectStrings(object, keys, '').flatMap(([field, text]) => {
      const problem = describeAmbiguity(text);
      if (problem === '' || collectStrings(before, keys, '').some(([, old]) => old === text))
        return [];
      // Upstream spells this field with its Go name.
      return invalidValue(field.replace('.loadBalancer', '.LoadBalancer'), text, problem);
    });
  });
}

function collectStrings(
  value: unknown,
  [key, ...rest]: readonly string[],
  field: string,
): (readonly [field: string, text: string])[] {
  if (value == null) return [];
  if (key === undefined) return typeof value === 'string' ? [[field, value]] : [];
  if (key !== '*') return collectStrings(Object(value)[key], rest, field ? `${field}.${key}` : key);
  return Array.isArray(value)
    ? value.flatMap((item, i) => collectStrings(item, rest, `${field}[${i}]`))
    : [];
}

/** Returns '' for an unambiguous value, and for a malformed one, which other rules report. */
function describeAmbiguity(text: string): string {
  const [address = '', size] = text.trim().split('/');
  const bits = ipToBits(address);
  if (bits === '' || (size !== undefined && cidrToPrefix(text.trim()) === '')) return '';
  const hasLeadingZero = /(^|\.)0\d/.test(address.includes('.') ? address.replace(/.*:/, '') : '');
  const isMapped = bits.startsWith(IPV4_MAPPED_PREFIX);
  if (size === undefined) {
    if (hasLeadingZero) return 'must not have leading 0s';
    return isMapped ? 'must not be an IPv4-mapped IPv6 address' : '';
  }
  if (hasLeadingZero || /^0\d/.test(size)) return 'must not have leading 0s in IP or prefix length';
  if (isMapped) return 'must not have an IPv4-mapped IPv6 address';
  return bits.includes('1', Number(size)) ? 'must not have bits set beyond the prefix length' : '';
}
