/**
 * Compares impl/schema-evolution/messages with MessageEvolution.tla. The message is decoded from
 * its bytes.
 */
import { defineSignature, orStutter } from 'lockstep/model';
import { decode } from '../../impl/lib/codec/cbor.ts';
import {
  type Deployment,
  deploy,
  firstDeployment,
  migrate,
  retire,
  setMail,
  setName,
} from '../../impl/schema-evolution/messages/field-rename.ts';
import { machineIn, oneNodeScope } from '../lib/one-node.ts';

const spec = defineSignature({
  module: 'MessageEvolution',
  variables: ['newest', 'older', 'message', 'name', 'mail', 'alike'],
  actions: {
    SetName: ['version', 'value'],
    SetMail: ['version', 'value'],
    Migrate: [],
    Deploy: ['version'],
    Retire: [],
  },
});

type Input =
  | readonly ['SetName', number, string]
  | readonly ['SetMail', number, string]
  | readonly ['Deploy', number]
  | readonly ['Migrate']
  | readonly ['Retire'];

/** `name` and `mail` are the last values that were written. */
interface State {
  readonly deployment: Deployment;
  readonly name: string;
  readonly mail: string;
}

function next(state: State, given: Input): State | undefined {
  const after = (deployment: Deployment | undefined, written: Partial<State> = {}) =>
    deployment && { ...state, ...written, deployment };
  switch (given[0]) {
    case 'SetName':
      return after(setName(state.deployment, given[1], given[2]), { name: given[2] });
    case 'SetMail':
      return after(setMail(state.deployment, given[1], given[2]), { mail: given[2] });
    case 'Deploy':
      return after(deploy(state.deployment, given[1]));
    case 'Migrate':
      return after(migrate(state.deployment));
    case 'Retire':
      return after(retire(state.deployment));
  }
}

const inputsOf = (version: number): readonly Input[] => [
  ['Deploy', version],
  ...['a', 'b'].flatMap((value): readonly Input[] => [
    ['SetName', version, value],
    ['SetMail', version, value],
  ]),
];

export const messageScope = oneNodeScope<State, Input>({
  config: 'MCMessageEvolutionRefine.cfg',
  initial: () => ({ deployment: firstDeployment('a'), name: 'a', mail: 'Missing' }),
  inputs: [['Migrate'], ['Retire'], ...[1, 2, 3, 4, 5].flatMap(inputsOf)],
  next,
  mapping: spec.mapping({
    strict: true,
    abstraction(world) {
      const { deployment, name, mail } = machineIn<State>(world);
      const { newest, older, isMigrated: alike } = deployment;
      const fields = decode(deployment.message) as Readonly<Record<number, string>>;
      const [first, second, third] = [1, 2, 3].map((number) => fields[number] ?? 'Missing');
      return {
        newest,
        older,
        message: { old: first, new: second, mail: third },
        name,
        mail,
        alike,
      };
    },
    actions: {
      input({ event }) {
        const action = event.input as Input;
        // There may be no older version to retire.
        return action[0] === 'Retire' ? orStutter(action) : action;
      },
    },
  }),
});
