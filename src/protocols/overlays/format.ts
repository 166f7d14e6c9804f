import { RandomStream } from '../../engine/kernel/random.ts'
import { createExpectedGotError, type ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { warnAboutNamesResemblingIds } from '../dht/nameWarnings.ts'
import { convertIdentifiersToNumbers } from '../dht/resolveIdentifiers.ts'
import { validateDhtActions, validateDhtKeys, validateDhtNodes } from '../dht/validation.ts'
import { validateAtMost } from '../formatChecks.ts'
import type { OverlayScenario } from './config.ts'
import {
  MAX_JOINS_SIMULATED_BEFORE_RUN,
  type OverlayConfig,
  overlayActionSchema,
  overlayConfigSchema,
} from './config.ts'
import { initialOverlayIdsInJoinOrder } from './population.ts'
import { overlayProperties } from './properties.ts'
import { OVERLAY_LINES_USER_CAN_DISABLE } from './settings.ts'

const MAX_OVERLAY_NODES = 4096
/**
 * The most keys that a scenario may start with. More would be slow, because Tapestry simulates a put for each key
 * before the run.
 */
const MAX_KEYS = 1000

/** The scenario format of the overlays lab: the schema and the checks that involve several fields. */
export const overlayScenarioFormat: ScenarioParsingRules<OverlayScenario> = {
  schema: scenarioSchema('overlays', overlayConfigSchema, overlayActionSchema),
  resolve: convertIdentifiersToNumbers,
  warnings: warnAboutNamesResemblingIds,
  mutations: OVERLAY_LINES_USER_CAN_DISABLE.map((line) => ({ line, canDisable: true })),
  properties: namesOfItems(overlayProperties.properties),
  check(document, isValidAt) {
    if (!isObject(document.config) || !isValidAt(['config', 'bits'])) return []
    const config = document.config as OverlayConfig
    const hasNodes = isValidAt(['config', 'nodes'])
    const nodeErrors = hasNodes ? validateNodes(config) : []
    const actions = Array.isArray(document.actions) ? (document.actions as Record<string, unknown>[]) : []
    const canComputeNodes = hasNodes && nodeErrors.length === 0 && isValidAt(['seed'])
    const first = canComputeNodes
      ? initialOverlayIdsInJoinOrder(config, new RandomStream(Number(document.seed ?? 1), 'workload'))
      : undefined
    return [
      ...nodeErrors,
      ...(isValidAt(['config', 'keys']) ? validateKeys(config) : []),
      ...(isValidAt(['config', 'digitBits']) ? validateDigitBits(config) : []),
      ...validateDhtActions(actions, { size: 2 ** config.bits, first, whole: 'overlay' }, isValidAt),
      ...actions.flatMap((one, i) =>
        isValidAt(['actions', i]) && one.do === 'join' && one.via === one.node
          ? [createExpectedGotError(`actions[${i}].via`, 'a node other than the joining node', one.via)]
          : [],
      ),
    ]
  },
}

function validateNodes({ nodes, bits, tables }: OverlayConfig): ValidationError[] {
  const count = Array.isArray(nodes) ? nodes.length : nodes.count
  const maxNodes = Math.min(MAX_OVERLAY_NODES, 2 ** bits)
  if (count < 1 || count > maxNodes) return [createExpectedGotError('config.nodes', `1 to ${maxNodes} nodes`, count)]
  if (tables === 'joined' && count > MAX_JOINS_SIMULATED_BEFORE_RUN)
    return [
      createExpectedGotError(
        'config.tables',
        `"computed" for more than ${MAX_JOINS_SIMULATED_BEFORE_RUN} nodes`,
        tables,
      ),
    ]
  return Array.isArray(nodes) ? validateDhtNodes(nodes, 2 ** bits) : []
}

function validateKeys(config: OverlayConfig): ValidationError[] {
  const stored: Record<string, unknown> = config.keys ?? {}
  const count = typeof stored.count === 'number' ? stored.count : Object.keys(stored).length
  const tooMany = validateAtMost('config.keys', MAX_KEYS, 'keys', count)
  return tooMany.length > 0 ? tooMany : validateDhtKeys(stored, 2 ** config.bits, 'space')
}

function validateDigitBits({ overlay, bits, digitBits }: OverlayConfig): ValidationError[] {
  const hasDigits = overlay === 'pastry' || overlay === 'tapestry'
  return hasDigits && bits % digitBits > 0
    ? [createExpectedGotError('config.bits', `a multiple of digitBits (${digitBits})`, bits)]
    : []
}
