/** The names of the nodes in all scopes. */
export const [cache, database] = ['cache', 'database'];
export const clients = ['alice', 'bob', 'carol', 'dave'];

export const isClient = (node: string): boolean => clients.includes(node);
