import type { Scenario } from '../../engine/scenario/scenario.ts'
import { cacheByIdentity } from '../collections.ts'
import type { ThreadProgramName, ThreadsConfig } from './config.ts'
import type { ProgramLine, SharedObjectSpec, ThreadLocalContext, ThreadProgram, ThreadRoutine } from './program.ts'
import { sleepingBarberProgram } from './programs/barber.ts'
import { barrierProgram } from './programs/barrier.ts'
import { boundedBufferProgram } from './programs/buffer.ts'
import { conditionVariableProgram } from './programs/condition.ts'
import { sharedCounterProgram } from './programs/counter.ts'
import { masterWorkerProgram } from './programs/masterWorker.ts'
import { philosophersProgram } from './programs/philosophers.ts'
import { semaphoreProgram } from './programs/semaphore.ts'
import { cigaretteSmokersProgram } from './programs/smokers.ts'
import { workQueueProgram } from './programs/workQueue.ts'
import type { MemoryAccess, ThreadProgramSetup, ThreadState } from './state.ts'

export const THREAD_PROGRAMS: Readonly<Record<ThreadProgramName, ThreadProgram>> = {
  counter: sharedCounterProgram,
  semaphore: semaphoreProgram,
  condition: conditionVariableProgram,
  barrier: barrierProgram,
  philosophers: philosophersProgram,
  barber: sleepingBarberProgram,
  smokers: cigaretteSmokersProgram,
  buffer: boundedBufferProgram,
  master: masterWorkerProgram,
  queue: workQueueProgram,
}

export function threadProgramSetupOf({
  config,
  without = [],
}: Pick<Scenario<Omit<ThreadsConfig, 'scheduler'>>, 'config' | 'without'>): ThreadProgramSetup {
  const { program, variant, threads, rounds } = config
  const definition = THREAD_PROGRAMS[program]
  return Object.freeze({
    program,
    variant: variant ?? (Object.keys(definition.variants)[0] as string),
    threads: threads ?? definition.threads.defaultCount,
    rounds,
    without,
  })
}

/** Returns the name and definition of each line that a routine has in this variant. */
export const codeLinesOfRoutine = ({ lines }: ThreadRoutine): [string, ProgramLine][] =>
  Object.entries(lines).filter((entry): entry is [string, ProgramLine] => entry[1] !== false)

/** A program instantiated with a scenario's variant, thread count and disabled lines. */
export class ConfiguredThreadProgram {
  readonly program: ThreadProgram
  readonly shared: Readonly<Record<string, SharedObjectSpec>>
  readonly routines: readonly ThreadRoutine[]
  readonly threads: readonly string[]
  /** The enabled lines, keyed by `routine.line`. */
  readonly lines: ReadonlyMap<string, ProgramLine>

  static readonly of = cacheByIdentity((setup: ThreadProgramSetup) => new ConfiguredThreadProgram(setup))

  private constructor(setup: ThreadProgramSetup) {
    this.program = THREAD_PROGRAMS[setup.program]
    this.shared = this.program.shared(setup)
    this.routines = this.program.routines(setup)
    this.threads = this.routines.flatMap(({ threads }) => threads)
    this.lines = new Map(
      this.routines
        .flatMap((routine) =>
          codeLinesOfRoutine(routine).map(([name, line]) => [`${routine.name}.${name}`, line] as const),
        )
        .filter(([id]) => !setup.without.includes(id)),
    )
  }

  routineOf(name: string): ThreadRoutine {
    return this.routines.find(({ threads }) => threads.includes(name)) as ThreadRoutine
  }

  /** Returns the IDs of a thread's lines, from top to bottom. */
  lineIdsOf(name: string): string[] {
    const prefix = `${this.routineOf(name).name}.`
    return [...this.lines.keys()].filter((id) => id.startsWith(prefix))
  }

  lineAt({ line }: ThreadState): ProgramLine | undefined {
    return line === null ? undefined : this.lines.get(line)
  }

  localContextOf(name: string, { round, locals }: ThreadState): ThreadLocalContext {
    return { i: this.routineOf(name).threads.indexOf(name) + 1, round, locals }
  }

  /** Returns a thread's next access to shared memory, skipping lines that only set local variables. */
  nextAccessOf(name: string, thread: ThreadState): MemoryAccess | undefined {
    const { access, sets } = this.lineAt(thread) ?? {}
    if (access || !sets) return this.accessOf(name, thread)
    const ids = this.lineIdsOf(name)
    return this.nextAccessOf(name, { ...thread, line: ids[ids.indexOf(thread.line as string) + 1] ?? null })
  }

  /** Returns the shared memory access of a thread's current line, if it has one. */
  accessOf(name: string, thread: ThreadState): MemoryAccess | undefined {
    return this.lineAt(thread)?.access?.(this.localContextOf(name, thread))
  }
}
