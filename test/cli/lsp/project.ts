/** A small project with two modules and their code. The tests refer to its lines by number. */

export const project = {
  'specs/Limits.tla': String.raw`---- MODULE Limits ----
EXTENDS Naturals, Sequences
CONSTANT Max
\* Whether another job fits.
Room(s) == Len(s) < Max
====
`,
  'specs/Queue.tla': String.raw`---- MODULE Queue ----
EXTENDS Limits
VARIABLES jobs, done
vars == <<jobs, done>>
\* A client submits a job.
Put(job) ==
  /\ Room(jobs)
  /\ jobs' = Append(jobs, job)
  /\ UNCHANGED done
Take ==
  /\ jobs # <<>> /\ done < Max
  /\ jobs' = Tail(jobs)
  /\ done' = done + 1
Idle == jobs = <<>>
Next == \E job \in 1..2 : Put(job) \/ Take
Bounded == Room(jobs) \/ Len(jobs) = Max
Spec == jobs = <<>> /\ done = 0 /\ [][Next]_vars
Done == INSTANCE Limits WITH Max <- 3
Fits == Done!Room(jobs)
====
`,
  'specs/Queue.cfg':
    'CONSTANT Max = 2\nSPECIFICATION Spec\nINVARIANT Bounded\nCHECK_DEADLOCK FALSE\n',
  'src/queue.ts': `/** @spec Queue!Put */
export function put(jobs: number[], job: number): number[] {
  return [...jobs, job];
}
`,
} as const;
