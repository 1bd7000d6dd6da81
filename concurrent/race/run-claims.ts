/**
 * Decides which statements belong to a run, and gives each of them to one of the run's requests.
 *
 * Most statements carry the label of their request. A statement from a job queue or from native
 * code does not, and the run must *adopt* it. But such a statement may also belong to a background
 * job, whose writes must not be undone with the run's. So it is deferred at first, and is adopted
 * only if a request is stuck without it. Later runs of the same write adopt without that wait.
 */
import type { Adapter } from './databases/adapter.ts';
import { otherDatabaseOf } from './databases/undo.ts';
import { noOwner } from './frames.ts';
import type { Held } from './link.ts';
import { agentOf, isRepetition } from './protocol.ts';
import type { RunRequest } from './run-request.ts';
import type { Traffic } from './traffic.ts';
import type { Write } from './write.ts';

/** The writes whose repetitions have been stuck until a statement was adopted. */
const writesThatNeedAdoption = new WeakSet<Write>();

interface ClaimsOptions {
  readonly adapter: Adapter;
  readonly traffic: Traffic;
  /** The id of the request that has started the race. */
  readonly triggerId: string;
  /** Called with the reason if a statement shows that the run cannot be completed. */
  onFailure(reason: string): void;
}

/** The reason why a repetition's statement may not be sent. `texts` are those of its original. */
export function obstacleOf(
  held: Held,
  texts: readonly string[],
  { adapter, traffic }: Pick<ClaimsOptions, 'adapter' | 'traffic'>,
): string | undefined {
  const { statement } = held;
  const database =
    statement.mayWrite && traffic.isElsewhere(held)
      ? (statement.database ?? 'of another server')
      : otherDatabaseOf(adapter, statement);
  if (database !== undefined) return `a repetition would write to the database ${database}`;
  const thing = adapter.lastingEffectOf(statement, texts);
  return thing && `a repetition would change ${thing}, which cannot be put back`;
}

export class Claims {
  /** The request that takes the current step. It gets the statements with no known owner. */
  stepping: RunRequest;
  readonly #requests: readonly RunRequest[];
  readonly #options: ClaimsOptions;
  /** The number of statements that were deferred before this run, and so cannot belong to it. */
  readonly #deferredBefore: number;
  #isHolding = true;

  constructor(requests: readonly RunRequest[], options: ClaimsOptions) {
    this.stepping = requests[0]!;
    this.#requests = requests;
    this.#options = options;
    this.#deferredBefore = options.traffic.deferred!.length;
  }

  /** Takes a new statement if it belongs to the run. Returns whether it has taken the statement. */
  claim(held: Held): boolean {
    const owner = this.#requests.find(({ id }) => id === held.owner);
    if (owner === undefined && !this.#adoptsAtOnce(held)) {
      if (!isRepetition(held.owner)) return false;
      // The statement belongs to a repetition of an earlier run.
      this.#options.onFailure('it goes on long after its answer');
    }
    this.#assign(held, owner ?? this.#likelyOwnerOf(held));
    return true;
  }

  /** Adopts statements for a stuck request, if its write is loose. Returns whether it found any. */
  adoptFor({ member: { write } }: RunRequest): boolean {
    const hasAdopted = write.isLoose && this.adoptDeferred();
    if (hasAdopted) writesThatNeedAdoption.add(write);
    return hasAdopted;
  }

  /** Adopts the deferred statements that may belong to the run. Returns whether it found any. */
  adoptDeferred(): boolean {
    const deferred = this.#options.traffic.deferred!;
    const arrived = deferred.splice(this.#deferredBefore);
    const adopted = arrived.filter((held) => this.#mayAdopt(held));
    deferred.push(...arrived.filter((held) => !adopted.includes(held)));
    for (const held of adopted) this.#assign(held, this.#likelyOwnerOf(held));
    return adopted.length > 0;
  }

  /** Releases all statements of the run, and from now on each new one as soon as it is claimed. */
  stopHolding(): void {
    this.#isHolding = false;
    for (const held of this.#requests.flatMap(({ unreleased }) => unreleased.splice(0)))
      held.link.release(held);
  }

  #adoptsAtOnce(held: Held): boolean {
    const isNeeded = this.#requests.some(({ member }) => writesThatNeedAdoption.has(member.write));
    return isNeeded && this.#mayAdopt(held);
  }

  /**
   * Whether the statement may come from the raced process, and is not from another open request of
   * the suite. A worker can keep the label of the request that started it, such as the trigger.
   */
  #mayAdopt({ owner }: Held): boolean {
    const { triggerId, traffic } = this.#options;
    const mayBeOfProcess = owner === noOwner || agentOf(owner) === agentOf(triggerId);
    const isOfOtherRequest = owner !== triggerId && traffic.isOpen(owner);
    return mayBeOfProcess && !isOfOtherRequest;
  }

  /** The request that has a transaction open on the statement's link, or else the stepping one. */
  #likelyOwnerOf({ link }: Held): RunRequest {
    if (!link.wire.isInTransaction) return this.stepping;
    return this.#requests.find(({ id }) => id === link.last?.owner) ?? this.stepping;
  }

  #assign(held: Held, request: RunRequest): void {
    held.owner = request.id;
    request.isStalled = false;
    const obstacle = obstacleOf(held, request.member.write.texts, this.#options);
    if (obstacle !== undefined) {
      // No restore would undo this statement, so it must never reach the server.
      this.#options.onFailure(obstacle);
      held.link.destroy();
    } else if (this.#isHolding) request.unreleased.push(held);
    else held.link.release(held);
  }
}
