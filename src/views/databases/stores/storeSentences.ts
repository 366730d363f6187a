import type { LocalizedText } from '../../../i18n/text';

/** How each of `STORE_CHOICES` answers, and where the picture simplifies it. */
export const STORE_SENTENCES: Readonly<Record<string, LocalizedText>> = {
  'etcd-linearizable': {
    en: 'A majority must confirm every write and every read.',
    ko: '쓰기와 읽기마다 과반수가 확인해야 해요.',
  },
  'etcd-serializable': {
    en: 'A majority must confirm every write, but a member answers reads alone.',
    ko: '쓰기는 과반수가 확인하지만 읽기에는 멤버가 혼자 응답해요.',
  },
  'rdbms-single': {
    en: 'One relational server has all the data. The other machines only pass requests to it.',
    ko: '관계형 서버 한 대에 모든 데이터가 있어요. 다른 머신은 요청을 전달만 해요.',
  },
  'postgresql-async': {
    en: 'The primary answers a write immediately. Its standbys copy it later, and answer reads.',
    ko: '프라이머리가 쓰기에 즉시 응답해요. 스탠바이는 나중에 복제하고 읽기에 응답해요.',
  },
  'postgresql-sync': {
    en: 'The primary answers a write once one standby has it. Reads go to the primary.',
    ko: '스탠바이 하나가 받아야 프라이머리가 쓰기에 응답해요. 읽기는 프라이머리로 가요.',
  },
  'mongodb-4': {
    en: 'The primary answers a write before any secondary has it. Reads go to the primary.',
    ko: '세컨더리가 받기 전에 프라이머리가 쓰기에 응답해요. 읽기는 프라이머리로 가요.',
  },
  'mongodb-5': {
    en: 'The primary answers a write once a majority has it, which is the default since 5.0.',
    ko: '과반수가 받아야 프라이머리가 쓰기에 응답해요. 5.0부터의 기본값이에요.',
  },
  hbase: {
    en: 'One region server has the key until its session expires. Here a majority replaces HDFS and ZooKeeper.',
    ko: '세션이 만료될 때까지 리전 서버 하나가 키를 맡아요. HDFS와 ZooKeeper는 과반수로 대신했어요.',
  },
  'redis-sentinel': {
    en: 'The primary answers immediately, and Sentinels replace a silent one. Here they stay on when a machine is off.',
    ko: '프라이머리가 즉시 응답하고, 응답이 없으면 센티널이 교체해요. 여기서는 머신을 꺼도 센티널은 켜져 있어요.',
  },
  'redis-min-replicas': {
    en: 'With min-replicas-to-write 1, a primary rejects writes after 10 s without a replica. Its Sentinels never go off here.',
    ko: 'min-replicas-to-write가 1이면 복제본 없이 10초가 지난 프라이머리는 쓰기를 거부해요. 여기서 센티널은 꺼지지 않아요.',
  },
  couchdb: {
    en: 'Each of three databases takes writes, and they exchange them later. Both sides of a conflict are kept.',
    ko: '데이터베이스 3개가 각자 쓰기를 받고 나중에 교환해요. 충돌한 값은 모두 남겨요.',
  },
  'cassandra-one': {
    en: 'One replica is enough to answer. Of two writes, the later timestamp wins.',
    ko: '복제본 하나만 있어도 응답해요. 두 쓰기 중에는 타임스탬프가 늦은 것이 이겨요.',
  },
  'cassandra-quorum': {
    en: 'Two of three replicas must answer. Of two writes, the later timestamp wins.',
    ko: '복제본 3개 중 2개가 응답해야 해요. 두 쓰기 중에는 타임스탬프가 늦은 것이 이겨요.',
  },
  'cassandra-all': {
    en: 'All three replicas must answer, so one that is missing stops every request.',
    ko: '복제본 3개가 모두 응답해야 해서 하나만 빠져도 모든 요청이 실패해요.',
  },
  'dynamodb-default': {
    en: 'A leader orders the writes, and any replica answers reads. Real replicas are all in one region.',
    ko: '리더가 쓰기 순서를 정하고 읽기에는 어느 복제본이나 응답해요. 실제 복제본은 모두 한 리전에 있어요.',
  },
  'dynamodb-consistent': {
    en: 'With ConsistentRead, only the leader answers reads. Real replicas are all in one region.',
    ko: 'ConsistentRead를 쓰면 리더만 읽기에 응답해요. 실제 복제본은 모두 한 리전에 있어요.',
  },
  'dynamodb-global': {
    en: 'In a global table, every region takes writes, and the last one wins. Each machine stands for a region.',
    ko: '글로벌 테이블은 모든 리전이 쓰기를 받고 마지막 쓰기가 이겨요. 머신 하나가 리전 하나예요.',
  },
  'riak-siblings': {
    en: 'With allow_mult, concurrent writes are all kept. Here r = w = 1 replaces a sloppy quorum.',
    ko: 'allow_mult를 켜면 동시에 쓴 값을 모두 남겨요. 여기서는 느슨한 쿼럼을 r = w = 1로 대신했어요.',
  },
  'riak-lww': {
    en: 'Without allow_mult, the last write wins. Here r = w = 1 replaces a sloppy quorum.',
    ko: 'allow_mult를 끄면 마지막 쓰기가 이겨요. 여기서는 느슨한 쿼럼을 r = w = 1로 대신했어요.',
  },
};

/** Holds for every store with a primary. Its real clients connect to the primary themselves. */
export const FORWARDING_SENTENCE: LocalizedText = {
  en: 'Here replicas pass writes to the primary; real ones reject them.',
  ko: '여기서는 복제본이 쓰기를 프라이머리로 넘기지만 실제로는 거부해요.',
};
