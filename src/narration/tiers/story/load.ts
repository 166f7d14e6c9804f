// The work that the requests have caused in the caches and in the database.
import { greatestIndex } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import type { WebTiersMessage } from '../../../protocols/tiers/messages.ts'
import { DATABASE_NODE, getShardsStoringPage } from '../../../protocols/tiers/names.ts'
import { getWebTiersRequest } from '../../../protocols/tiers/properties.ts'
import { getWebTiersCacheStats } from '../../../protocols/tiers/result.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { say } from '../../sentence.ts'
import type { StoryValue } from '../../story/labStory.ts'
import { countReading } from '../../story/outcome.ts'
import type { FinishedWebTiersRun } from './requests.ts'

export function measureWebTiersLoad({
  end,
  recording,
  scenario,
}: FinishedWebTiersRun): StoryValue<FinishedWebTiersRun>[] {
  const { config } = scenario
  const { hits, misses, databaseReads, load } = getWebTiersCacheStats(end)
  const request = recording.step(recording.operationRecords.at(-1)?.invokedStep ?? 0)?.action
  const pages = end.operations.map(getWebTiersRequest).filter((one) => one.do === 'request')
  const busiest = (greatestIndex(load) ?? 0) + 1
  const busiestLoad = load[busiest - 1] ?? 0
  const hedged = recording.messages.filter(({ message, sentStep }) => {
    const timer = recording.step(sentStep)?.input as { do?: string } | null | undefined
    return (message as WebTiersMessage).kind === 'ask' && timer?.do === 'hedge'
  }).length
  return [
    {
      id: 'databaseReads',
      label: 'Database reads',
      reading: countReading(databaseReads),
      request,
      evidence: databaseReads > 0 ? [DATABASE_NODE] : [],
      explain: (causes) => ({
        kind: 'load',
        outcome: `The database serves ${formatCount(databaseReads, 'read')}${formatInsteadOf(causes)}`,
        detail:
          misses === databaseReads
            ? say`the caches had ${formatCount(hits, 'hit')} and ${formatCount(misses, 'miss', 'misses')}`
            : undefined,
      }),
    },
    {
      id: 'hedgedReads',
      label: 'Hedged reads',
      reading: countReading(hedged),
      request,
      isDetail: config.hedge_ms === 0,
      explain: (causes) => ({
        kind: 'load',
        outcome: `The web servers send ${formatCount(hedged, 'extra read')}${formatInsteadOf(causes)}`,
        detail:
          hedged > 0
            ? say`${formatCount(hedged, 'reply', 'replies')} had not arrived after ${config.hedge_ms} ms`
            : undefined,
      }),
    },
    {
      id: 'busiestShard',
      label: 'Reads at busiest shard',
      reading: countReading(busiestLoad),
      request,
      isDetail: true,
      explain(causes) {
        const own = pages.filter(({ key }) => getShardsStoringPage(key, config).includes(busiest))
        const isOnePage = own.length === busiestLoad && own.length > 1 && own.every(({ key }) => key === own[0]?.key)
        return {
          kind: 'load',
          outcome: `The busiest shard gets ${formatCount(busiestLoad, 'read')}${formatInsteadOf(causes)}`,
          detail: isOnePage
            ? say`shard ${busiest} stores page ${own[0]?.key ?? ''}, which was requested ${own.length} times`
            : say`${formatCount(own.length, 'request')} needed shard ${busiest}${busiestLoad > own.length ? ', and repeated reads added to its load' : ''}`,
        }
      },
    },
  ]
}
