/** State transfer as the paper describes it. */
import { modelWith } from './model.ts';

export const model = modelWith('state transfer');
