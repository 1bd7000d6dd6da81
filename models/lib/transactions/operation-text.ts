/** A transaction in a few words, for the study site. */
import type { Access } from '../../../impl/lib/transactions/message.ts';

export function operationText({
  accesses,
}: {
  readonly accesses?: readonly Access[];
}): string | undefined {
  return accesses
    ?.map((access) =>
      access.type === 'scan'
        ? `scan ${access.from}..${access.to}`
        : `${access.type} ${access.key}${'value' in access ? `=${access.value}` : ''}`,
    )
    .join(', ');
}
