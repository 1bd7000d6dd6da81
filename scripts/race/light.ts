/** The command line of the package `lockstep-concurrent`, which has only `race`. */
import { newProgram, runProgram } from '../command/program.ts';
import { addRace } from '../definitions/services.ts';

void runProgram(process.argv, (words, json) => {
  const program = newProgram('Finds races in Node services. The guide is race.md.', json, words);
  addRace(program);
  return program.parseAsync(words);
});
