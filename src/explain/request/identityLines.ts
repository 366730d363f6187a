/**
 * Lists the fields of a request's client certificate or token, and explains how the API server
 * interprets each field.
 */

import type { Lang } from '../../i18n/text';
import { SECOND } from '../../sim/base/kernel/time';
import type { RequestTrace } from '../../sim/cluster/inspection/apiserver/traceBuilder';
import {
  isLegacyToken,
  type LegacyClaims,
  type TokenClaims,
} from '../../sim/kube/api/accountTokens';
import { formatTimestamp } from '../../sim/kube/api/time';

type Meaning = keyof typeof en.meanings;

const en = {
  heading: 'read as',
  titles: {
    certificate: 'The client certificate',
    'token file': 'The bearer token',
    'service account': 'The ServiceAccount’s token',
    nothing: 'No credentials',
  },
  /** For each kind of field, a short tag and the explanation that is shown when it is clicked. */
  meanings: {
    user: ['user', 'The API server takes this as the user’s name. No User object exists.'],
    group: ['group', 'The user is in this group. Bindings can name it.'],
    issuer: ['signer', 'The signer must be a CA in the API server’s --client-ca-file.'],
    expiry: ['expiry', 'After this time, the API server answers 401.'],
    bound: ['must exist', 'The token stops working when this object is deleted.'],
    added: ['added', 'The API server adds this group itself.'],
    listed: [
      'listed',
      'The API server looks the token up in --token-auth-file, or among the bootstrap tokens.',
    ],
    anonymous: ['user', 'A request without credentials runs as this user.'],
  },
};

const ko: typeof en = {
  heading: '의미',
  titles: {
    certificate: '클라이언트 인증서',
    'token file': '베어러 토큰',
    'service account': '서비스어카운트 토큰',
    nothing: '자격 증명 없음',
  },
  meanings: {
    user: ['사용자', 'API 서버는 이 값을 사용자 이름으로 써요. User 오브젝트는 없어요.'],
    group: ['그룹', '사용자가 속한 그룹이에요. 바인딩에 적을 수 있어요.'],
    issuer: ['서명자', '서명자는 API 서버의 --client-ca-file에 있는 CA여야 해요.'],
    expiry: ['만료', '이 시각이 지나면 API 서버가 401로 응답해요.'],
    bound: ['있어야 함', '이 오브젝트를 삭제하면 토큰을 쓸 수 없어요.'],
    added: ['추가됨', 'API 서버가 직접 추가하는 그룹이에요.'],
    listed: ['등록됨', 'API 서버는 --token-auth-file이나 부트스트랩 토큰에서 이 토큰을 찾아요.'],
    anonymous: ['사용자', '자격 증명이 없는 요청은 이 사용자로 처리해요.'],
  },
};

type Line = readonly [text: string, meaning: Meaning];

function listCertificateLines(certificate: NonNullable<RequestTrace['clientCertificate']>): Line[] {
  const lines: Line[] = [
    [`CN = ${certificate.commonName}`, 'user'],
    ...certificate.organizations.map((name): Line => [`O = ${name}`, 'group']),
  ];
  if (!('issuer' in certificate)) return lines;
  return [
    ...lines,
    [`Issuer: CN = ${certificate.issuer}`, 'issuer'],
    [`Not After: ${formatTimestamp(certificate.notAfter, 0)}`, 'expiry'],
  ];
}

function listClaimLines(claims: TokenClaims | LegacyClaims): Line[] {
  const user: Line = [`sub: ${claims.sub}`, 'user'];
  if (isLegacyToken(claims))
    return [
      user,
      [`ServiceAccount ${claims['kubernetes.io/serviceaccount/service-account.name']}`, 'bound'],
      [`Secret ${claims['kubernetes.io/serviceaccount/secret.name']}`, 'bound'],
    ];
  const { serviceaccount, pod, secret, node } = claims['kubernetes.io'];
  const objects = {
    ServiceAccount: serviceaccount,
    Pod: pod,
    Secret: secret,
    // A token that is bound to a pod also names the pod's Node, but stays valid if the Node is
    // deleted.
    Node: pod ? undefined : node,
  };
  return [
    user,
    ...Object.entries(objects).flatMap(([kind, object]): Line[] =>
      object ? [[`${kind} ${object.name}`, 'bound']] : [],
    ),
    [`exp: ${formatTimestamp(claims.exp * SECOND, 0)}`, 'expiry'],
  ];
}

const MAX_TOKEN_CHARS = 24;

const shortenToken = (token: string) =>
  token.length > MAX_TOKEN_CHARS ? `${token.slice(0, MAX_TOKEN_CHARS)}…` : token;

function listLines({ identity, clientCertificate, token }: RequestTrace): Line[] {
  const { by, claims, user } = identity ?? {};
  const groups = user?.groups ?? [];
  const toAddedLine = (group: string): Line => [group, 'added'];
  if (by === 'certificate' && clientCertificate !== null) {
    const addedGroups = groups.filter((group) => !clientCertificate.organizations.includes(group));
    return [...listCertificateLines(clientCertificate), ...addedGroups.map(toAddedLine)];
  }
  // Among tokens, only those from a token file come with groups. `system:authenticated`, and every
  // group of any other token, is added by the API server.
  const groupLines = groups.map((group): Line => {
    const isListed = by === 'token file' && group !== 'system:authenticated';
    return isListed ? [group, 'group'] : toAddedLine(group);
  });
  if (claims !== undefined) return [...listClaimLines(claims), ...groupLines];
  if (!user) return [];
  const tokenLines: Line[] = by === 'token file' ? [[shortenToken(token), 'listed']] : [];
  return [...tokenLines, [user.name, by === 'nothing' ? 'anonymous' : 'user'], ...groupLines];
}

/**
 * Returns the annotated fields of the request's credentials. Returns null if authentication has not
 * run yet, or if the API server could not read the credentials.
 */
export function describeIdentity(trace: RequestTrace, lang: Lang) {
  const texts = { en, ko }[lang];
  const lines = listLines(trace).map(([text, meaning]) => {
    const [tag = '', why = ''] = texts.meanings[meaning];
    return { text, tag, why };
  });
  return trace.identity && lines.length > 0
    ? { title: texts.titles[trace.identity.by], heading: texts.heading, lines }
    : null;
}
