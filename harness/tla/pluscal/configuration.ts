/** Completes a configuration with the entries that a translation needs. */
import { parseConfig } from '../config/config.ts';
import { defaultValue } from './ast.ts';
import type { Translated } from './translate.ts';

/** Appends only what is missing, so that the text keeps its meaning and its line numbers. */
export function completeConfig(text: string, translations: readonly Translated[]): string {
  if (translations.length === 0) return text;
  const { specification, init, properties, constants, overrides } = parseConfig(text, '').config;
  const missing: string[] = [];
  if (specification === undefined && init === undefined) missing.push('SPECIFICATION Spec');
  if (
    translations.some(({ options }) => options.termination) &&
    !properties.some(({ name }) => name === 'Termination')
  )
    missing.push('PROPERTY Termination');
  if (
    translations.some(({ usesDefault }) => usesDefault) &&
    ![...constants, ...overrides].some(({ name }) => name.name === defaultValue)
  )
    missing.push(`CONSTANT ${defaultValue} = ${defaultValue}`);
  if (missing.length === 0) return text;
  return `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${missing.join('\n')}\n`;
}
