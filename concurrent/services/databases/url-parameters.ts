/**
 * Refuses a parameter of a database's URL that Lockstep does not understand. Its own connection
 * would ignore the parameter, and might then reset other data than the code's driver uses.
 */
import { show } from '../../data.ts';

/** What `pg` applies, and the settings of other drivers that do not choose data. */
const postgres =
  /^(host|port|user|password|options|binary|client_encoding|(fallback_)?application_name|uselibpqcompat|ssl\w*|\w*timeout\w*|keepalives?\w*|channel_binding|gssencmode|target_session_attrs|connection_limit|pgbouncer|statement_cache_size|max_(idle_)?connection_lifetime|pool\w*|max|min|prepare|timezone|charset)$/i;
const redis =
  /^(db|family|protocol|\w*timeout|keepAlive|noDelay|connectionName|lazyConnect|maxRetriesPerRequest|disableClientInfo|(enable|auto)[A-Z]\w+)$/i;
const mysql =
  /^(socket(Path)?|charset|collation|timezone|\w*timeout|connection_?limit|pool\w*|queueLimit|waitForConnections|multipleStatements|dateStrings|decimalNumbers|(support)?bigNumber\w*|namedPlaceholders|allowPublicKeyRetrieval|statement_cache_size)$/i;

/**
 * Throws TypeError. The message has no value but a schema's name, because one may be a password.
 */
export function checkUrlParameters(url: string): void {
  const parameters = new URLSearchParams(/\?([^#]*)/.exec(url)?.[1]);
  // MongoDB's driver knows its parameters, and none of them chooses data.
  if (url.startsWith('mongodb')) return;
  const known = url.startsWith('redis') ? redis : url.startsWith('postgres') ? postgres : mysql;
  const [, searched = 'public'] =
    /search_path=([^,\s]+)/.exec(parameters.get('options') ?? '') ?? [];
  for (const [name, value] of parameters) {
    if (known.test(name)) continue;
    if (known !== postgres || name !== 'schema')
      throw new TypeError(
        `env.database does not understand the URL parameter ${show(name)}, so it might reset other data than the code uses. ` +
          'Nothing was changed. Leave the parameter out of the URL of env.database.',
      );
    if (value !== searched)
      throw new TypeError(
        `pg ignores the URL parameter schema, so reset would change the schema ${show(searched)} instead of ${show(value)}. ` +
          `Nothing was changed. Add &options=-csearch_path=${value} to the URL.`,
      );
  }
}
