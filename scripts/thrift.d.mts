export const THRIFT: string[];
