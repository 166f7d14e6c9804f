import * as v from 'valibot'
import type { LabAction, Scenario } from '../../engine/scenario/scenario.ts'
import { commonActionSchemas, defineActionSchema, integerSchema } from '../../engine/scenario/schema.ts'
import { optionalField, strictObjectSchema, withDescription } from '../../engine/scenario/schemaHelpers.ts'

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
  program: withDescription(
    'The example program that the threads run. Each program shows one classic synchronization problem, such as the dining philosophers.',
    v.picklist(THREAD_PROGRAM_NAMES),
  ),
  variant: optionalField(
    'The version of the program, such as "plain" (no lock) or "lock" for the program "counter". The default is a version with a concurrency bug.',
    name,
  ),
  threads: optionalField(
    'The number of threads, such as philosophers or customers. Threads that always exist, such as the barber, are not counted.',
    integerSchema(1, 7),
  ),
  rounds: optionalField('How many times each thread repeats its work.', integerSchema(1, MAX_THREAD_ROUNDS), 1),
  scheduler: optionalField(
    'How the next thread is chosen after the last action of the scenario. "chance": at random. "hand": you choose each thread in the app.',
    v.picklist(['chance', 'hand']),
    'chance',
  ),
})

const ownActions = [
  defineActionSchema(
    'run',
    'Runs the next line of code of one thread. Nothing happens if that thread is blocked or finished.',
    { node: withDescription('The name of the thread.', name) },
  ),
  defineActionSchema('chance', 'From now on, the scheduler picks a random thread to run each line.', {}),
] as const

export const threadsActionSchema = v.variant('do', [...ownActions, ...commonActionSchemas(name)])

export type ThreadsConfig = Readonly<v.InferOutput<typeof threadsConfigSchema>>

export type ThreadsAction = LabAction<v.InferOutput<(typeof ownActions)[number]>>
export type ThreadsScenario = Scenario<ThreadsConfig, ThreadsAction>
