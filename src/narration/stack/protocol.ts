import type { SubprotocolName } from '../../protocols/stack/addresses.ts'
import { isReplicaMaintenanceRequest } from '../../protocols/stack/nodes.ts'
import { wholeStackProtocol } from '../../protocols/stack/protocol.ts'
import { withNarration } from '../narrateFacts.ts'
import { layerFactNarration, NARRATED_PROTOCOLS_BY_LAYER } from './layers.ts'
import { findStuckWorkInLayers } from './stuckWork.ts'

export const narratedWholeStackProtocol = withNarration(wholeStackProtocol, {
  facts: layerFactNarration,
  stuck: findStuckWorkInLayers,
  lessonStartsAt: 'inputWritten',
  isLossRoutine: ({ kind, part, body, isHandover }) =>
    isHandover
      ? isReplicaMaintenanceRequest(body)
      : kind === 'ping' ||
        (part === 'chord' && kind !== 'query' && kind !== 'notify') ||
        NARRATED_PROTOCOLS_BY_LAYER[part as SubprotocolName].narration?.isLossRoutine?.(body) === true,
})
