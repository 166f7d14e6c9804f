import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ProgramName, ThreadsConfig } from './config.ts'
import type { Line, Own, Program, Routine, Shared } from './program.ts'
import { barber } from './programs/barber.ts'
import { barrier } from './programs/barrier.ts'
import { buffer } from './programs/buffer.ts'
import { condition } from './programs/condition.ts'
import { counter } from './programs/counter.ts'
import { master } from './programs/master.ts'
import { philosophers } from './programs/philosophers.ts'
import { queue } from './programs/queue.ts'
import { semaphore } from './programs/semaphore.ts'
import { smokers } from './programs/smokers.ts'
import type { Access, Setup, Thread } from './state.ts'

export const PROGRAMS: Readonly<Record<ProgramName, Program>> = {
  counter,
  semaphore,
  condition,
  barrier,
  philosophers,
  barber,
  smokers,
  buffer,
  master,
  queue,
}

export function setupOf({ config, without = [] }: Pick<Scenario, 'config' | 'without'>): Setup {
  const { program, variant, threads, rounds } = config as ThreadsConfig
  const own = PROGRAMS[program]
  return Object.freeze({
    program,
    variant: variant ?? (Object.keys(own.variants)[0] as string),
    threads: threads ?? own.threads.defaultCount,
    rounds,
    without,
  })
}

/** Returns the name and definition of each line that a routine has in this variant. */
export const linesOf = ({ lines }: Routine): [string, Line][] =>
  Object.entries(lines).filter((entry): entry is [string, Line] => entry[1] !== false)

const made = new WeakMap<Setup, Code>()

/** A program instantiated with a scenario's variant, thread count and disabled lines. */
export class Code {
  readonly program: Program
  readonly shared: Readonly<Record<string, Shared>>
  readonly routines: readonly Routine[]
  readonly threads: readonly string[]
  /** The enabled lines, keyed by `routine.line`. */
  readonly lines: ReadonlyMap<string, Line>

  static of(setup: Setup): Code {
    const code = made.get(setup) ?? new Code(setup)
    made.set(setup, code)
    return code
  }

  private constructor(setup: Setup) {
    this.program = PROGRAMS[setup.program]
    this.shared = this.program.shared(setup)
    this.routines = this.program.routines(setup)
    this.threads = this.routines.flatMap(({ threads }) => threads)
    this.lines = new Map(
      this.routines
        .flatMap((routine) => linesOf(routine).map(([name, line]) => [`${routine.name}.${name}`, line] as const))
        .filter(([id]) => !setup.without.includes(id)),
    )
  }

  routineOf(name: string): Routine {
    return this.routines.find(({ threads }) => threads.includes(name)) as Routine
  }

  /** Returns the IDs of a thread's lines, from top to bottom. */
  lineIdsOf(name: string): string[] {
    const prefix = `${this.routineOf(name).name}.`
    return [...this.lines.keys()].filter((id) => id.startsWith(prefix))
  }

  lineAt({ line }: Thread): Line | undefined {
    return line === null ? undefined : this.lines.get(line)
  }

  localContextOf(name: string, { round, locals }: Thread): Own {
    return { i: this.routineOf(name).threads.indexOf(name) + 1, round, locals }
  }

  /** Returns a thread's next access to shared memory, skipping lines that only set local variables. */
  nextAccessOf(name: string, thread: Thread): Access | undefined {
    const { access, sets } = this.lineAt(thread) ?? {}
    if (access || !sets) return this.accessOf(name, thread)
    const ids = this.lineIdsOf(name)
    return this.nextAccessOf(name, { ...thread, line: ids[ids.indexOf(thread.line as string) + 1] ?? null })
  }

  /** Returns the shared memory access of a thread's current line, if it has one. */
  accessOf(name: string, thread: Thread): Access | undefined {
    return this.lineAt(thread)?.access?.(this.localContextOf(name, thread))
  }
}
