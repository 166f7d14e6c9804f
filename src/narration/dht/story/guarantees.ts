// A shorter successor list or fewer replicas can leave a run intact, although it now tolerates fewer crashes.
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { countReading } from '../../story/outcome.ts'
import { dhtNodeListInSentence } from '../sentences.ts'
import type { DhtGuarantee, DhtStoryRules, DhtValue, FinishedDhtRun } from './dhtRun.ts'
import { findUnavailableDhtKeys, mapDhtKeysToHolders } from './keyValues.ts'

const readSetting = (config: unknown, { setting }: DhtGuarantee) =>
  (config as Record<string, number> | undefined)?.[setting] ?? 0

export const measureDhtGuarantees = ({ scenario }: FinishedDhtRun, { guarantees }: DhtStoryRules): DhtValue[] =>
  guarantees
    .filter(({ applies }) => applies)
    .map((guarantee) => {
      const { setting, failure, kindOfCrashes } = guarantee
      const count = readSetting(scenario.config, guarantee)
      return {
        id: `guarantee:${setting}`,
        label: `Failures needed to ${failure}, once repaired`,
        reading: countReading(count),
        isDetail: true,
        explain: (causes) => ({
          kind: 'guarantee',
          outcome: `To ${failure} in a fully repaired system, it now takes ${count === 1 ? 'only 1 node failure' : `${count} ${kindOfCrashes} node failures`}${formatInsteadOf(causes)}`,
        }),
      }
    })

/** Suggests the crashes that a setting no longer tolerates since the user lowered it. */
export const suggestDhtRisk = (
  { scenario, originalScenario }: FinishedDhtRun,
  { guarantees }: DhtStoryRules,
): SuggestedChange<never> | undefined =>
  guarantees
    .filter((guarantee) => readSetting(scenario.config, guarantee) < readSetting(originalScenario?.config, guarantee))
    .map((guarantee) => guarantee.provoke())
    .find((suggestion) => suggestion !== undefined)

export function suggestDhtCrashes(question: string, measure: string, ids: readonly DhtId[]): SuggestedChange<never> {
  const names = sentenceToText(dhtNodeListInSentence(ids))
  return {
    question: `${question} if ${names} ${ids.length === 1 ? 'crashes' : 'crash'}?`,
    label: `Crash ${names}`,
    measure,
    actions: ids.map((node) => ({ do: 'crash', node })),
  }
}

export const createReplicaGuarantee = ({ end }: FinishedDhtRun, setting: string): DhtGuarantee => ({
  setting,
  applies: mapDhtKeysToHolders(end).size > 0,
  failure: 'make a key unreadable',
  kindOfCrashes: 'simultaneous',
  provoke() {
    const [weakest] = [...mapDhtKeysToHolders(end)]
      .map(([key, ids]) => ({ key, ids: ids.filter((id) => isNodeUp(end, id)) }))
      .sort((a, b) => a.ids.length - b.ids.length)
    if (!weakest || findUnavailableDhtKeys(end).keys.length > 0 || weakest.ids.length === liveDhtNodes(end).length)
      return undefined
    return suggestDhtCrashes(`Is key ${weakest.key} still readable`, 'unavailableKeys', weakest.ids)
  },
})
