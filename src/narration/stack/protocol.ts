import type { SubprotocolName } from '../../protocols/stack/addresses.ts'
import { isReplicaMaintenanceRequest } from '../../protocols/stack/nodes.ts'
import { combinedSystemsProtocol } from '../../protocols/stack/protocol.ts'
import { withNarration } from '../createFactNarration.ts'
import { NARRATED_PROTOCOLS_BY_LAYER, stackLayersNarration } from './layers.ts'
import { stackStory } from './story/stackStory.ts'
import { findStuckWorkInLayers } from './stuckWork.ts'

export const narratedCombinedSystemsProtocol = withNarration(combinedSystemsProtocol, {
  facts: stackLayersNarration,
  stuck: findStuckWorkInLayers,
  story: stackStory,

  isLossRoutine: ({ kind, part, body, isHandover }) =>
    isHandover
      ? isReplicaMaintenanceRequest(body)
      : kind === 'ping' ||
        (part === 'chord' && kind !== 'query' && kind !== 'notify') ||
        NARRATED_PROTOCOLS_BY_LAYER[part as SubprotocolName].narration?.isLossRoutine?.(body) === true,
})
