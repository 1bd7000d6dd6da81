/**
 * PostgreSQL on the virtual clock. For the length of a check, a schema has twins of `now()` and its
 * relatives, and the column defaults, views, functions, constraints, policies and rules of the
 * database call those. A twin reads a setting of its session. Without the setting it returns the
 * real time, so an interrupted check leaves a database that works, and the next one restores it.
 */
import type { Client } from 'pg';
import { type Clock, Refusal } from './server.ts';
import { keywords, onRealClock, onVirtualClock, schema, timeWords } from './sql-time.ts';

interface Definition {
  readonly name: string;
  /** A statement may use it if it has these words. */
  readonly object: string;
  readonly column: string | null;
  readonly sql: string;
  /** What precedes `sql` in the statement that replaces it, if it can be replaced. */
  readonly command: string | null;
  /** What follows it. */
  readonly rest: string | null;
}

/**
 * The setting has the start of the transaction and of the statement, and the name of a sequence
 * with the current time.
 */
const part = (at: number): string =>
  `nullif(split_part(current_setting('lockstep.time', true), ' ', ${at}), '')`;
const timeOf = (micros: string, real: string): string =>
  `coalesce(timestamptz 'epoch' + (${micros} || ' microseconds')::interval, pg_catalog.${real}())`;
const twin = (name: string, parameter: string, type: string, value: string): string =>
  `create or replace function ${schema}.${name}(${parameter}) returns ${type} language sql ${name === 'clock_timestamp' ? 'volatile' : 'stable'} as $$ select ${value} $$`;

/** A read-only transaction may not advance a sequence. */
const nextMicros = `case when current_setting('transaction_read_only')::bool
  then pg_sequence_last_value(${part(3)}::regclass) else nextval(${part(3)}::regclass) end`;

const twins = [
  twin('now', '', 'timestamptz', timeOf(part(1), 'now')),
  twin('transaction_timestamp', '', 'timestamptz', `${schema}.now()`),
  twin('statement_timestamp', '', 'timestamptz', timeOf(part(2), 'statement_timestamp')),
  twin('clock_timestamp', '', 'timestamptz', timeOf(nextMicros, 'clock_timestamp')),
  ...['timestamp', 'timestamptz'].map((type) =>
    twin('age', type, 'interval', `pg_catalog.age(${schema}.now()::date::${type}, $1)`),
  ),
  twin('age', 'xid', 'int', 'pg_catalog.age($1)'),
  ...Object.entries(keywords).flatMap(([name, type]) => [
    twin(name, '', type, `${schema}.now()::${type}`),
    ...(type === 'date'
      ? []
      : [twin(name, 'int', type, `pg_catalog.${type}(${schema}.now()::${type}, least($1, 6))`)]),
  ]),
].join(';');

/** The system's own objects have lower ids. */
const firstUserId = 16_384;

const definitionsQuery = `select * from (
  select format('the default of %s.%s', relname, attname) as name, relname::text as object, attname::text as column, pg_get_expr(adbin, adrelid) as sql,
      format('alter table only %s alter %I set default ', adrelid::regclass, attname) as command, 0::oid as id, null as rest
    from pg_attrdef join pg_class c on c.oid = adrelid join pg_attribute on attrelid = adrelid and attnum = adnum where relpersistence <> 't'
  union all select 'the function ' || proname, case when prorettype = 'trigger'::regtype then '' else proname end, null, pg_get_functiondef(p.oid), '', p.oid, null
    from pg_proc p join pg_language l on l.oid = prolang
    where p.oid >= ${firstUserId} and lanname in ('sql', 'plpgsql') and pronamespace::regnamespace::text !~ '^(${schema}$|pg_)'
  union all select 'the view ' || relname, relname, null, pg_get_viewdef(oid),
      case relkind when 'v' then format('create or replace view %s %s as ', oid::regclass, 'with (' || array_to_string(reloptions, ',') || ')') end, oid, null
    from pg_class where oid >= ${firstUserId} and relkind in ('v', 'm') and relpersistence <> 't'
  union all select 'the domain ' || typname, '', null, pg_get_expr(typdefaultbin, 0), format('alter domain %s set default ', oid::regtype), oid, null
    from pg_type where oid >= ${firstUserId} and typdefaultbin is not null
  union all select 'the constraint ' || conname, coalesce(relname, ''), null, pg_get_constraintdef(k.oid),
      format('alter %1$s drop constraint %2$I; alter %1$s add constraint %2$I ', coalesce('table ' || c.oid::regclass, 'domain ' || contypid::regtype), conname), k.oid,
      format('; comment on constraint %I on %s is %L', conname, coalesce(c.oid::regclass::text, 'domain ' || contypid::regtype), obj_description(k.oid, 'pg_constraint'))
    from pg_constraint k left join pg_class c on c.oid = conrelid where k.oid >= ${firstUserId} and contype = 'c' and coninhcount = 0
  union all select 'the policy ' || policyname, tablename, null, concat('using (' || qual || ')', ' with check (' || with_check || ')'),
      format('alter policy %I on %I.%I ', policyname, schemaname, tablename), 0, null from pg_policies
  union all select 'the rule ' || rulename, tablename, null, substr(definition, 8), 'create or replace ', 0, null from pg_rules
  union all select 'the trigger ' || tgname, relname, null, pg_get_triggerdef(t.oid), null, 0, null
    from pg_trigger t join pg_class c on c.oid = tgrelid where tgqual is not null
  ) d where sql ~* '${timeWords}' and id not in (select objid from pg_depend where deptype = 'e')`;

const ownAgeQuery = `select from pg_proc where proname = 'age' and oid >= ${firstUserId} and pronamespace::regnamespace::text <> '${schema}'`;

/** The result changes when a definition is added. */
const newestQuery = {
  name: 'newest',
  text: `select concat_ws(' ', ${['attrdef', 'proc', 'rewrite', 'constraint', 'policy'].map((name) => `(select max(oid) from pg_${name})`)}) as ids`,
};

/** Checks that share a database hold the first lock together, and install under the second. */
const [usersLock, installLock] = [1, 2].map((key) => `hashtext('${schema}'), ${key}`);
const briefly = "set local lock_timeout = '1s'; set local check_function_bodies = off;";

const realClockAdvice = "To test it on the real clock, give env.database the option clock: 'real'.";
const refusal = (text: string): Refusal => new Refusal(`${text} ${realClockAdvice}`, 'real-clock');

const replacement = ({ command, rest }: Definition, sql: string): string =>
  `${command}${sql}${rest ?? ''}`;

export class PostgresClock {
  readonly #admin: Client;
  /** The server keeps its real clock, and no SQL is changed. */
  readonly #isOff: boolean;
  /** The last reset. */
  #commands = '';
  /** Whether the database has a function `age` of its own, which a twin would hide. */
  #hasOwnAge = false;
  /** The definitions that still read the real clock, by their names. */
  readonly #real = new Map<string, Definition & { readonly why: string }>();
  #clock: Clock | undefined;
  #micros = 0;
  #sequence: string | undefined;
  /** Why the twins could not be installed. */
  #obstacle: string | undefined;
  #newest = '';
  #isUsed = false;
  #usesSequence = false;
  #hasSlept = false;
  /** The sequence still has the time of the previous run. */
  #isFirstRequest = true;

  constructor(admin: Client, isOff: boolean) {
    this.#admin = admin;
    this.#isOff = isOff;
  }

  /** Whether a statement or a definition reads it. */
  get isUsed(): boolean {
    return this.#isUsed;
  }

  /** Begins a run, and executes its reset at the virtual time. */
  async reset(commands: string, clock: Clock): Promise<void> {
    const admin = this.#admin;
    this.#clock = clock;
    this.#micros = 0;
    this.#isFirstRequest = true;
    this.#commands = commands;
    if (this.#isOff) return void (await admin.query(commands));
    if (this.#sequence === undefined) await this.#install();
    const newest = async (): Promise<string> => (await admin.query(newestQuery)).rows[0].ids;
    if ((await newest()) !== this.#newest) await this.#convert();
    const sql = this.rewrite(commands);
    const now = await this.advance();
    await admin.query(this.setting(now, now) ?? '');
    await admin.query(sql);
    this.#newest = await newest();
  }

  /**
   * The time of a new request, in microseconds. As on a real server, no two are equal. Each reading
   * of `clock_timestamp()` takes a microsecond too.
   */
  async advance(): Promise<number> {
    this.#micros = Math.max(this.#micros + 1, 1000 * this.#clock!.now());
    if (!this.#usesSequence) return this.#micros;
    const least = this.#isFirstRequest ? '0' : 'last_value';
    this.#isFirstRequest = false;
    const text = `select setval('${this.#sequence}', greatest($1::int8, ${least} + 1)) from ${this.#sequence}`;
    this.#micros = Number((await this.#admin.query(text, [this.#micros])).rows[0].setval);
    return this.#micros;
  }

  /** The statement that tells a session the time, unless nothing reads it. */
  setting(transaction: number, statement: number): string | undefined {
    return this.#isUsed
      ? `set lockstep.time = '${transaction} ${statement} ${this.#sequence}'`
      : undefined;
  }

  /** Throws a `Refusal` if the statement would see the real time. */
  rewrite(sql: string): string {
    if (this.#isOff) return sql;
    const rewritten = onVirtualClock(sql, (what) => {
      if (what.startsWith('pg_sleep')) this.#hasSlept = true;
      else
        throw refusal(
          `${what} reads the real clock. Use now() or current_date, which are virtual${what[0] === "'" ? `, or ${what}::text for a text` : ''}.`,
        );
    });
    if (this.#hidesOwnAge(rewritten))
      throw refusal('age() with one argument may read the real clock.');
    if (rewritten !== sql && this.#obstacle !== undefined)
      throw refusal(
        `it reads the real clock, because the virtual one could not be installed: ${this.#obstacle}.`,
      );
    if (rewritten !== sql && this.#hasSlept)
      throw refusal(
        'it reads the virtual clock, which pg_sleep() does not advance. Wait with setTimeout.',
      );
    this.#notice(rewritten);
    return rewritten;
  }

  /**
   * Throws a `Refusal` if a statement of the code would see the real time through a definition or a
   * parameter.
   */
  examine(sql: string, values: readonly string[]): void {
    if (this.#isOff) return;
    if (values.some((value) => /^now\(\)$/i.test(value)))
      throw refusal(
        'the value now() reads the real clock. Write now() in the SQL, where it is virtual.',
      );
    if (this.#real.size === 0) return;
    const words = new Set(['', ...(sql.toLowerCase().match(/[\p{L}\w]+|\*(?!\))/gu) ?? [])]);
    const has = (name: string | null): boolean => words.has(name?.toLowerCase() ?? '');
    for (const { name, object, column, why } of this.#real.values())
      if (has(object) && (has(column) || has('*')))
        throw refusal(`${name} reads the real clock: ${why}.`);
  }

  /** Nothing is dropped with CASCADE, so the schema stays while anything depends on it. */
  async restore(): Promise<void> {
    const admin = this.#admin;
    if (this.#sequence === undefined || this.#obstacle !== undefined) return;
    await admin.query('rollback');
    if (!(await admin.query(`select pg_try_advisory_lock(${usersLock}) as last`)).rows[0].last)
      return;
    await admin.query("set lockstep.time = ''");
    if (!(await this.#revert())) {
      // A constraint may reject the rows that have virtual times.
      await admin.query(this.#commands);
      await this.#revert();
    }
    const { rows } = await admin.query(`
      select 'drop function ' || oid::regprocedure as drop from pg_proc where pronamespace = '${schema}'::regnamespace
      union all select 'drop sequence ' || oid::regclass from pg_class where relnamespace = '${schema}'::regnamespace`);
    await admin.query(
      `${briefly} ${rows.map(({ drop }) => drop).join(';')}; drop schema ${schema}`,
    );
  }

  /** Returns whether every definition that can be replaced reads the real clock again. */
  async #revert(): Promise<boolean> {
    let isComplete = true;
    for (const definition of (await this.#admin.query<Definition>(definitionsQuery)).rows) {
      const original = onRealClock(definition.sql);
      if (definition.command === null || original === definition.sql) continue;
      if ((await this.#attempt(replacement(definition, original))) !== undefined)
        isComplete = false;
    }
    return isComplete;
  }

  #hidesOwnAge(sql: string): boolean {
    return this.#hasOwnAge && sql.toLowerCase().includes(`${schema}.age`);
  }

  async #install(): Promise<void> {
    const { rows } = await this.#admin.query(
      `select pg_backend_pid() as id, pg_advisory_lock_shared(${usersLock})`,
    );
    this.#sequence = `${schema}.micros_${rows[0].id}`;
    this.#obstacle = await this.#attempt(`select pg_advisory_xact_lock(${installLock});
      create schema if not exists ${schema}; ${twins}; create sequence if not exists ${this.#sequence};
      grant usage on schema ${schema} to public; grant all on ${this.#sequence} to public; grant execute on all functions in schema ${schema} to public`);
  }

  async #convert(): Promise<void> {
    this.#real.clear();
    this.#hasOwnAge = (await this.#admin.query(ownAgeQuery)).rowCount !== 0;
    // A constraint is validated anew, and its rows may have real times.
    await this.#admin.query("set lockstep.time = ''");
    for (const definition of (await this.#admin.query<Definition>(definitionsQuery)).rows) {
      const { name, sql, command } = definition;
      let why: string | undefined;
      const rewritten = onVirtualClock(sql, (what) => {
        if (!what.startsWith('pg_sleep')) why = `it uses ${what}`;
      });
      if (this.#hidesOwnAge(rewritten)) why = 'it uses age() with one argument';
      if (rewritten !== sql)
        why ??=
          this.#obstacle ??
          (command === null
            ? 'create it in reset instead'
            : await this.#attempt(replacement(definition, rewritten)));
      if (why === undefined) this.#notice(rewritten);
      else this.#real.set(name, { ...definition, why });
    }
  }

  #notice(sql: string): void {
    if (!sql.includes(schema)) return;
    this.#isUsed = true;
    this.#usesSequence ||= /\."?clock_timestamp/i.test(sql);
  }

  /** Returns the server's objection, if any. */
  #attempt(sql: string): Promise<string | undefined> {
    return this.#admin.query(briefly + sql).then(
      () => undefined,
      ({ message }) => message,
    );
  }
}
