/** The name that ends an ID, such as `e1` of `etcd/e1` or `web` of `pod/default/web`. */
export const getNameFromId = (id: string): string => id.slice(id.lastIndexOf('/') + 1);
