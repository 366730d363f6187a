/** The subject of a lesson. A glossary term can be limited to one topic. */
export type Topic = 'etcd' | 'apiserver' | 'scheduler' | 'controllers' | 'cloud' | 'capstone';
