/** Builds a command that checks a history of registers with Porcupine, from reading to verdict. */
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { temporary } from '../../command/evidence.ts';
import { writeOwned } from '../../command/owned-path.ts';

/**
 * Its reader knows only the layout of reading.ts, and checks nothing. It prints its processor time
 * in microseconds.
 */
const source = `package main
import ("bufio"; "fmt"; "os"; "strings"; "syscall"; "github.com/anishathalye/porcupine")
type input struct { isWrite bool; key, value string }
func main() {
  file, _ := os.Open(os.Args[1])
  var operations []porcupine.Operation
  open := map[string]int{}
  lines := bufio.NewScanner(file)
  for at := int64(0); lines.Scan(); at++ {
    words := strings.Fields(lines.Text())
    value := strings.TrimSuffix(words[12], "]}")
    if words[5] == ":invoke," {
      open[words[7]] = len(operations)
      operations = append(operations, porcupine.Operation{Input: input{words[9] == ":write,", words[11], value}, Call: at})
    } else {
      operations[open[words[7]]].Output, operations[open[words[7]]].Return = value, at
    }
  }
  model := porcupine.Model{
    Partition: func(history []porcupine.Operation) (parts [][]porcupine.Operation) {
      byKey := map[string][]porcupine.Operation{}
      for _, one := range history { key := one.Input.(input).key; byKey[key] = append(byKey[key], one) }
      for _, part := range byKey { parts = append(parts, part) }
      return
    },
    Init: func() interface{} { return "nil" },
    Step: func(state, in, out interface{}) (bool, interface{}) {
      if in.(input).isWrite { return true, in.(input).value }
      return state == out, state
    },
  }
  isOk := porcupine.CheckOperations(model, operations)
  var usage syscall.Rusage
  syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
  fmt.Println((usage.Utime.Nano() + usage.Stime.Nano()) / 1000)
  if !isOk { os.Exit(1) }
}
`;

/** Returns the path of the program, in `folder`. Throws if `go` cannot build it. */
export function buildPorcupine(checkout: string, folder: string): string {
  const name = 'github.com/anishathalye/porcupine';
  const module = `module check\ngo 1.16\nrequire ${name} v0.0.0\nreplace ${name} => ${JSON.stringify(resolve(checkout))}\n`;
  writeOwned(join(folder, 'go.mod'), module, temporary);
  writeOwned(join(folder, 'main.go'), source, temporary);
  const { status, stderr, error } = spawnSync('go', ['build', '-o', 'check', '.'], {
    cwd: folder,
    encoding: 'utf8',
  });
  if (status !== 0) throw error ?? new Error(`go build said: ${stderr}`);
  return join(folder, 'check');
}
