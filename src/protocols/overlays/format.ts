import { RandomStream } from '../../engine/kernel/random.ts'
import { type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/shapes.ts'
import { keyFaults, nodeFaults, scriptFaults } from '../dht/faults.ts'
import { nameWarnings } from '../dht/nameWarnings.ts'
import { resolveIdentifiers } from '../dht/resolveIdentifiers.ts'
import { MOST_JOINED, type OverlayConfig, overlayActionSchema, overlayConfigSchema } from './config.ts'
import { joinOrder } from './population.ts'
import { overlayProperties } from './properties.ts'
import { OPTIONAL_LINES } from './rules.ts'

export const MOST_NODES = 4096
/** Limited because Tapestry publishes each initial key with simulated messages before the run starts. */
const MOST_KEYS = 1000

/** The scenario format of the overlays lab: the schema and the checks that involve several fields. */
export const overlayFormat: ScenarioFormat = {
  schema: scenarioSchema('overlays', overlayConfigSchema, overlayActionSchema),
  resolve: resolveIdentifiers,
  warnings: nameWarnings,
  mutations: OPTIONAL_LINES.map((line) => ({ line, canDisable: true })),
  properties: overlayProperties.properties.map(({ name }) => name),
  check(document, sound) {
    if (!isObject(document.config) || !sound(['config', 'bits'])) return []
    const config = document.config as OverlayConfig
    const hasNodes = sound(['config', 'nodes'])
    const ofNodes = hasNodes ? populationFaults(config) : []
    const actions = Array.isArray(document.actions) ? (document.actions as Record<string, unknown>[]) : []
    const isClear = hasNodes && ofNodes.length === 0 && sound(['seed'])
    const first = isClear ? joinOrder(config, new RandomStream(Number(document.seed ?? 1), 'workload')) : undefined
    return [
      ...ofNodes,
      ...(sound(['config', 'keys']) ? storeFaults(config) : []),
      ...(sound(['config', 'digitBits']) ? digitFaults(config) : []),
      ...scriptFaults(actions, { size: 2 ** config.bits, first, whole: 'overlay' }, sound),
      ...actions.flatMap((one, i) =>
        sound(['actions', i]) && one.do === 'join' && one.via === one.node
          ? [validationError(`actions[${i}].via`, 'a node other than the joining node', one.via)]
          : [],
      ),
    ]
  },
}

function populationFaults({ nodes, bits, tables }: OverlayConfig): ValidationError[] {
  const count = Array.isArray(nodes) ? nodes.length : nodes.count
  const most = Math.min(MOST_NODES, 2 ** bits)
  if (count < 1 || count > most) return [validationError('config.nodes', `1 to ${most} nodes`, count)]
  if (tables === 'joined' && count > MOST_JOINED)
    return [validationError('config.tables', `"computed" for more than ${MOST_JOINED} nodes`, tables)]
  return Array.isArray(nodes) ? nodeFaults(nodes, 2 ** bits) : []
}

function storeFaults(config: OverlayConfig): ValidationError[] {
  const stored: Record<string, unknown> = config.keys ?? {}
  const count = typeof stored.count === 'number' ? stored.count : Object.keys(stored).length
  return count > MOST_KEYS
    ? [validationError('config.keys', `at most ${MOST_KEYS} keys`, count)]
    : keyFaults(stored, 2 ** config.bits, 'space')
}

function digitFaults({ overlay, bits, digitBits }: OverlayConfig): ValidationError[] {
  const hasDigits = overlay === 'pastry' || overlay === 'tapestry'
  return hasDigits && bits % digitBits > 0
    ? [validationError('config.bits', `a multiple of digitBits (${digitBits})`, bits)]
    : []
}
