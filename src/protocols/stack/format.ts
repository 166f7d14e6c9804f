import * as v from 'valibot'
import type { LatencyDistribution } from '../../engine/network/latency.ts'
import {
  createExpectedGotError,
  formatDocumentPath,
  type ValidationError,
} from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { distinctItems, namesOfItems } from '../../engine/text/collections.ts'
import { sumOfField, sumOverItems } from '../collections.ts'
import { dhtRequestTimeoutFor } from '../dht/pendingRequests.ts'
import { actionsAcceptedBySchema, validateAtMost } from '../formatChecks.ts'
import { HADOOP_FRAMEWORK_NAME, isAllowedMesosFrameworkName, SUBPROTOCOL_NAMES } from './addresses.ts'
import type { CombinedSystemsAction, CombinedSystemsScenario } from './config.ts'
import { type CombinedSystemsConfig, combinedSystemsActionSchema, combinedSystemsConfigSchema } from './config.ts'
import { machineNamesInConfig, parseSubprotocolScenario } from './parts.ts'
import { combinedSystemsProperties } from './properties.ts'

/**
 * The size limits of a scenario. They are low to keep runs short: each distinct word needs a Chord lookup and a put,
 * and each block and each reducer needs a Mesos task.
 */
const LIMITS = { characters: 20_000, words: 200, blocks: 24, reducers: 8, tasks: 100, delay_ms: 100 } as const
const JOB_PATH = 'config.parts.mapreduce'

/**
 * The scenario format of the lab that combines all systems. Each system's settings are validated by its own lab. This
 * format adds the checks that involve several systems.
 */
export const combinedSystemsScenarioFormat: ScenarioParsingRules<CombinedSystemsScenario> = {
  schema: scenarioSchema('stack', combinedSystemsConfigSchema, combinedSystemsActionSchema),
  properties: namesOfItems(combinedSystemsProperties.properties),
  check({ config: given, actions, network }, isValidAt) {
    const { success, output: config } = v.safeParse(combinedSystemsConfigSchema, given)
    if (!success) return []
    const errors = [...validateJob(config), ...validateFrameworks(config)]
    return [
      ...(errors.length > 0 ? errors : validateParts(config)),
      ...(isObject(network) && network.loss
        ? [createExpectedGotError('network.loss', '0, because requests between layers are not retried', network.loss)]
        : []),
      ...(isObject(network) && isValidAt(['network'])
        ? validateLatency(network.latency_ms as LatencyDistribution | undefined)
        : []),
      ...actionsAcceptedBySchema<CombinedSystemsAction>({ actions }, isValidAt).flatMap(({ action, path }) =>
        validateAction(action, formatDocumentPath(path), config),
      ),
    ]
  },
}

function validateLatency(latency: LatencyDistribution = 0): ValidationError[] {
  if (dhtRequestTimeoutFor(latency) <= dhtRequestTimeoutFor(LIMITS.delay_ms)) return []
  const expected = `a latency of at most ${LIMITS.delay_ms} ms, because a lookup times out after one second`
  return [createExpectedGotError('network.latency_ms', expected, latency)]
}

function validateParts(config: CombinedSystemsConfig): ValidationError[] {
  return SUBPROTOCOL_NAMES.flatMap((part) => {
    const read = parseSubprotocolScenario(config, part)
    const prefixPath = (text: string) => text.replace(/^config/, `config.parts.${part}`)
    return read.ok
      ? []
      : read.errors.map((found) => ({ ...found, path: prefixPath(found.path), text: prefixPath(found.text) }))
  })
}

const validateKey = (path: string, word: string): ValidationError[] =>
  word in Object.prototype
    ? [createExpectedGotError(path, 'a different word, because JavaScript reserves this one as a property name', word)]
    : []
const atMost = (path: string, what: keyof typeof LIMITS, count: number): ValidationError[] =>
  validateAtMost(path, LIMITS[what], what, count)

function validateJob({ parts }: CombinedSystemsConfig): ValidationError[] {
  const { input, block_bytes, reducers } = parts.mapreduce
  const path = `${JOB_PATH}.input`
  const texts = input && ('text' in input ? [input.text] : 'files' in input && input.files.map(({ text }) => text))
  if (!texts) return [createExpectedGotError(path, '{"text"} or {"files"}', input)]
  const long = atMost(path, 'characters', texts.join('').length)
  if (long.length > 0) return long
  const words = distinctItems(texts.join(' ').match(/[^ \t\n\r\f\ufeff]+/g) ?? [])
  const blocks = sumOverItems(texts, ({ length }) => Math.max(1, Math.ceil(length / block_bytes)))
  return [
    ...atMost(path, 'words', words.length),
    ...atMost(path, 'blocks', blocks),
    ...atMost(`${JOB_PATH}.reducers`, 'reducers', reducers),
    ...words.flatMap((word) => validateKey(path, word)),
  ]
}

function validateFrameworks({ parts }: CombinedSystemsConfig): ValidationError[] {
  const { frameworks } = parts.mesos
  const path = 'config.parts.mesos.frameworks'
  const taskCount = sumOfField(
    frameworks.flatMap(({ tasks }) => tasks),
    'count',
  )
  return [
    ...atMost(path, 'tasks', taskCount),
    ...frameworks.flatMap(({ name, policy }, i) => [
      ...(isAllowedMesosFrameworkName(name) && name !== HADOOP_FRAMEWORK_NAME
        ? []
        : [createExpectedGotError(`${path}[${i}].name`, 'a name that no other node in the stack uses', name)]),
      ...(policy === 'manual' ? [createExpectedGotError(`${path}[${i}].policy`, 'greedy or delay', policy)] : []),
    ]),
  ]
}

function validateAction(action: CombinedSystemsAction, path: string, config: CombinedSystemsConfig): ValidationError[] {
  const machines = machineNamesInConfig(config)
  if (action.do === 'get') return validateKey(`${path}.key`, action.key)
  if (action.do === 'partition') {
    const expected = 'an action other than partition, because requests between layers are not retried'
    return [createExpectedGotError(`${path}.do`, expected, action.do)]
  }
  const targetsMachine = action.node !== undefined && action.do !== 'fire'
  return targetsMachine && !machines.includes(String(action.node))
    ? [createExpectedGotError(`${path}.node`, `one of ${machines.join(', ')}`, action.node, machines)]
    : []
}
