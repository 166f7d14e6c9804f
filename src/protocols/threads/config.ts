import * as v from 'valibot'
import { action, commonActions, integer } from '../../engine/scenario/schema.ts'
import { about, fields } from '../../engine/scenario/shapes.ts'

export const PROGRAM_NAMES = [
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
export type ProgramName = (typeof PROGRAM_NAMES)[number]

export const MOST_ROUNDS = 5

const name = v.pipe(v.string(), v.maxLength(40, 'at most 40 characters'))

export const threadsConfigSchema = fields({
  program: about('The program that the threads run.', v.picklist(PROGRAM_NAMES)),
  variant: v.optional(
    about('The variant of the program. The default is the first variant, which has a concurrency bug.', name),
  ),
  threads: v.optional(
    about(
      'The number of threads, such as philosophers or customers. Threads that always exist, such as the barber, are not counted.',
      integer(1, 7),
    ),
  ),
  rounds: v.optional(about('How many times each thread repeats its work.', integer(1, MOST_ROUNDS)), 1),
  scheduler: v.optional(
    about(
      'How threads are scheduled after the last action: "chance" picks them at random, and "hand" waits for the user.',
      v.picklist(['chance', 'hand']),
    ),
    'chance',
  ),
})

export const threadsActionSchema = v.variant('do', [
  action(
    'run',
    'Runs one line of a thread, unless the thread is blocked or finished. If at_step is given, the scenario’s remaining scheduling choices are discarded.',
    {
      node: about('The name of the thread.', name),
    },
  ),
  action('chance', 'Schedules the threads at random from now on.', {}),
  ...commonActions(name),
])

export interface ThreadsConfig {
  readonly program: ProgramName
  readonly variant?: string
  readonly threads?: number
  readonly rounds: number
  readonly scheduler: 'chance' | 'hand'
}
