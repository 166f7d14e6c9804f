import * as v from 'valibot'
import { commonActionSchemas, defineActionSchema, integerSchema } from '../../engine/scenario/schema.ts'
import { strictObjectSchema, withDescription } from '../../engine/scenario/schemaHelpers.ts'

export const THREAD_PROGRAM_NAMES = [
  'counter',
  'semaphore',
  'condition',
  'barrier',
  'philosophers',
  'barber',
  'smokers',
  'buffer',
  'master',
  'queue',
] as const
export type ThreadProgramName = (typeof THREAD_PROGRAM_NAMES)[number]

export const MAX_THREAD_ROUNDS = 5

const name = v.pipe(v.string(), v.maxLength(40, 'at most 40 characters'))

export const threadsConfigSchema = strictObjectSchema({
  program: withDescription('The program that the threads run.', v.picklist(THREAD_PROGRAM_NAMES)),
  variant: v.optional(
    withDescription('The variant of the program. The default is the first variant, which has a concurrency bug.', name),
  ),
  threads: v.optional(
    withDescription(
      'The number of threads, such as philosophers or customers. Threads that always exist, such as the barber, are not counted.',
      integerSchema(1, 7),
    ),
  ),
  rounds: v.optional(
    withDescription('How many times each thread repeats its work.', integerSchema(1, MAX_THREAD_ROUNDS)),
    1,
  ),
  scheduler: v.optional(
    withDescription(
      'How threads are scheduled after the last action: "chance" picks them at random, and "hand" waits for the user.',
      v.picklist(['chance', 'hand']),
    ),
    'chance',
  ),
})

export const threadsActionSchema = v.variant('do', [
  defineActionSchema(
    'run',
    'Runs one line of a thread, unless the thread is blocked or finished. If at_step is given, the scenario’s remaining scheduling choices are discarded.',
    {
      node: withDescription('The name of the thread.', name),
    },
  ),
  defineActionSchema('chance', 'Schedules the threads at random from now on.', {}),
  ...commonActionSchemas(name),
])

export interface ThreadsConfig {
  readonly program: ThreadProgramName
  readonly variant?: string
  readonly threads?: number
  readonly rounds: number
  readonly scheduler: 'chance' | 'hand'
}
