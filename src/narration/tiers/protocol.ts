import type { World } from '../../engine/kernel/world.ts'
import { isNodeCrashed } from '../../engine/kernel/world.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { indexItemsBy } from '../../engine/text/collections.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import { getWebTiersRequest, wasStaleRead } from '../../protocols/tiers/properties.ts'
import { webTiersProtocol } from '../../protocols/tiers/protocol.ts'
import { getRequestLatency_ms } from '../../protocols/tiers/result.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { messageInSentence, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'
import { webTiersTimelineMarks } from './milestones.ts'
import { webTiersSentences } from './sentences.ts'
import { webTiersStory } from './story/story.ts'

export const narratedWebTiersProtocol = withNarration(webTiersProtocol, {
  facts: createFactNarration(webTiersSentences, webTiersTimelineMarks),
  stuck: findTiersStuckWork,
  story: webTiersStory,
  remark: (operation) =>
    say` after ${Math.round(getRequestLatency_ms(operation) ?? 0)} ms${wasStaleRead(operation) ? say`. This is ${wrongValueInSentence('a stale read')}: a newer version was confirmed before the request` : ''}`,
})

/** Returns the requests that got no reply, except those that the user repeated later. */
function findTiersStuckWork(world: World<WebTiersNodeState>): BlockedWorkExplanation[] {
  const repairActions = [
    ...(world.networkPartition === undefined ? [] : [{ do: 'heal' }]),
    ...world.addresses.filter((name) => isNodeCrashed(world, name)).map((name) => ({ do: 'recover', node: name })),
  ]
  const latest = indexItemsBy(world.operations, (operation) => JSON.stringify([operation.node, operation.description]))
  return [...latest.values()]
    .filter((item) => item.returned_us === undefined)
    .map((item) => ({
      says: say`User ${nodeInSentence(item.node)} has received no reply to ${messageInSentence(`${getWebTiersRequest(item).do}(${getWebTiersRequest(item).key})`)}`,
      remedy: {
        label: repairActions.length > 0 ? 'Repair all failures and retry' : 'Retry the request',
        actions: [...repairActions, { ...getWebTiersRequest(item), user: item.node }],
      },
    }))
}
