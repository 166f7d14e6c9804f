import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { Address, HandlerContext, Role } from '../../engine/kernel/role.ts'
import type { ThreadsConfig } from './config.ts'
import type { ThreadViolation } from './releasedCodes.ts'
import type { MemoryAccess, MemoryAccessResult, ThreadsCommand, ThreadsMessage, ThreadsTimer } from './state.ts'

/**
 * Reports of what a line of code did, in the terms of its example program. For example, the barber's line reports a
 * haircut, although it only increments a counter.
 */
export type ProgramSpecificThreadFact = FactUnionFromTable<{
  localIncremented: { value: number }
  /** `count` is the number of threads in the critical section afterward. */
  criticalSectionCrossed: { isEntry: boolean; count: number }
  bufferChanged: { isAdded: boolean; count: number; capacity: number }
  philosopherAte: FactWithoutFields
  hairCut: { count: number }
  customerLeft: FactWithoutFields
  ingredientsLaid: { pair: number; ingredients: readonly string[] }
  ingredientsTaken: { ingredients: readonly string[] }
  smoked: FactWithoutFields
  resultStored: { from: string; value: number; slot: number }
  jobQueueChecked: { job: number; isEmpty: boolean }
  jobDone: { job: number }
}>

export type ThreadLabFact =
  | ProgramSpecificThreadFact
  | FactUnionFromTable<{
      threadStarted: FactWithoutFields
      threadWoken: FactWithoutFields
      /** `line` is the thread's program counter, as in `ThreadState`. */
      threadBlocked: { line: string }
      lineFinished: {
        line: string
        assigned: Readonly<Record<string, number>> | undefined
        condition: boolean | undefined
      }
      violationCaused: { violation: ThreadViolation }

      accessStarted: { access: ThreadsMessage }
      accessPerformed: { access: ThreadsMessage; thread: Address }
      /**
       * `guard` is the lock that belongs to a condition variable. `lockNoun` is the program's word for a lock, such as
       * "fork".
       */
      accessAnswered: {
        access: MemoryAccess
        answer: MemoryAccessResult
        guard: string | undefined
        lockNoun: string | undefined
      }
      schedulerChanged: { by: ThreadsConfig['scheduler'] }

      mailSent: { mail: ThreadsMessage; to: string }
      mailQueued: { mail: ThreadsMessage }
      mailReceived: { from: string; value: number }
      inboxEmpty: FactWithoutFields
    }>

export type ThreadHandlerContext = HandlerContext<ThreadsMessage, ThreadsTimer, ThreadLabFact>
export type ThreadsRole<S> = Role<S, ThreadsMessage, ThreadsTimer, ThreadsCommand, ThreadLabFact>
