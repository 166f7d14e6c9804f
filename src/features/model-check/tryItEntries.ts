import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { searchFramesFromCursor, suggestLineToDisable, suggestStepToInjectFault } from '../../scene/startingPoints.ts'
import { sendRequestToOpenMenu } from '../../store/menuRequest.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { revealPane } from '../../store/sidebar.ts'
import type { TryItActionOrUnavailableReason, TryItEntryDefinition, TryItTabInputs } from '../../ui/tryIt.ts'
import { useModelCheckStore } from './modelCheckStore.ts'

export const TRY_IT_ENTRIES_FOR_MODEL_CHECKER: readonly TryItEntryDefinition[] = [
  {
    id: 'disable',
    title: 'Disable a line of code',
    description: 'Run without a line to see why it is needed.',
    changesRun: true,
    plan: planDisableLine,
  },
  {
    id: 'break',
    title: 'Run the model checker',
    description: 'Search for a run that violates an invariant.',
    plan: planModelCheck,
  },
]

function planDisableLine({
  opened: { recording, cursor, protocol, listing, scenario },
}: TryItTabInputs): TryItActionOrUnavailableReason {
  const lines = (protocol.format.mutations ?? [])
    .filter(({ canDisable, whyUnavailable }) => canDisable && !whyUnavailable?.(scenario.config))
    .map(({ line }) => line)
  if (lines.length === 0) return undefined
  const point = searchFramesFromCursor(recording, cursor, (frame) => suggestLineToDisable(frame, listing, lines))
  if (point === undefined) return { obstacle: 'This run uses no line that can be disabled.' }
  return {
    start() {
      jumpToStep(point.step)
      revealPane('Code')
      sendRequestToOpenMenu({
        line: point.found,
        instruction:
          'Choose “Disable this line”, then step forward to see the effect. Every line marked ⋮ has this menu.',
      })
    },
  }
}

function planModelCheck({
  opened: { recording, cursor, protocol, scenario },
  views,
}: TryItTabInputs): TryItActionOrUnavailableReason {
  const step = suggestStepToInjectFault(recording, cursor)
  const { verdicts } = recording.frame(step)
  const hidden = views.hiddenProperties?.(scenario.config) ?? []
  const relevant = propertySuiteOf(protocol, scenario)
    .properties.map((property, i) => ({ ...property, holds: verdicts[i]?.holds }))
    .filter(({ name }) => !hidden.includes(name))
  const property = relevant.find(({ holds }) => holds) ?? relevant[0]
  if (property === undefined) return undefined
  return {
    start() {
      jumpToStep(step)
      useModelCheckStore.getState().startCheck(property.name)
      revealPane('Checks')
    },
  }
}
