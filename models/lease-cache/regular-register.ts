/** The condition on clients' histories. It reads only their calls and results. */
import {
  type Condition,
  findIrregular,
  type History,
  type KvInput,
  type KvOutput,
  toHistory,
} from 'lockstep/model';

export const regularRegister: Condition = {
  name: 'a regular register for each key',
  judge({ world }) {
    const history = toHistory(world.history) as History<KvInput, KvOutput>;
    const irregular = findIrregular(history);
    return irregular === undefined ? { verdict: 'ok' } : { verdict: 'violation', ...irregular };
  },
};
