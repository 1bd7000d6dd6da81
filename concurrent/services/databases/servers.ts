/** Chooses the kind of server for the URL of a database. */
import type { DatabaseOptions } from '../../options.ts';
import { openMongo } from './mongodb.ts';
import { openMysql } from './mysql.ts';
import { openPostgres } from './postgres.ts';
import { openRedis } from './redis.ts';
import type { Server } from './server.ts';
import { isSqlite, sqliteAdvice } from './sqlite.ts';
import { checkUrlParameters } from './url-parameters.ts';

/**
 * What the URL asks for that is not supported, with advice. The URL may hold a password, so it is
 * left out.
 */
export function unsupportedIn(url: string): readonly [what: string, advice: string] | undefined {
  if (isSqlite(url)) return ['SQLite', sqliteAdvice];
  if (/^rediss:|^(mysql|mariadb|mongodb):.*[?&](ssl|tls|sslaccept|sslcert)=(?!false)/i.test(url))
    return ['A database with TLS', 'Connect without it.'];
  if (/^mongodb\+srv:|^mongodb:\/\/([^/]*@)?[^/@?]*,[^/@]*([/?]|$)/.test(url))
    return [
      'MongoDB on several hosts',
      'Name one server, which may be a replica set of one member.',
    ];
  return undefined;
}

export function openServer(url: string, { clock }: DatabaseOptions): Server {
  checkUrlParameters(url);
  if (url.startsWith('redis')) return openRedis(url);
  const open = url.startsWith('postgres')
    ? openPostgres
    : url.startsWith('mongodb')
      ? openMongo
      : openMysql;
  return open(url, clock === 'real');
}
