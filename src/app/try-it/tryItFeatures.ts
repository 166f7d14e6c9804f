import { closeLogicalTime } from '../../features/logical-time/settings.ts'
import { setPredictMode } from '../../features/predict/quizControls.ts'
import {
  searchFramesFromCursor,
  suggestMessageToDrop,
  suggestNodesToCrash,
  suggestStepToInjectFault,
} from '../../scene/startingPoints.ts'
import { openComparisonPage } from '../../store/compareSide.ts'
import { sendRequestToOpenMenu } from '../../store/menuRequest.ts'
import { jumpToStep } from '../../store/player/player.ts'
import type { TryItActionOrUnavailableReason, TryItEntryDefinition, TryItTabInputs } from '../../ui/tryIt.ts'
import { RUN_PAGE_FEATURES } from '../features.ts'

function planDrop({ opened: { recording, cursor }, views }: TryItTabInputs): TryItActionOrUnavailableReason {
  if (views.tryIt?.hasNoNetwork) return undefined
  const point = searchFramesFromCursor(recording, cursor, suggestMessageToDrop)
  if (point === undefined) return { obstacle: 'No node sends a message in this run.' }
  return {
    start() {
      closeLogicalTime()
      jumpToStep(point.step)
      sendRequestToOpenMenu({
        message: point.found,
        instruction:
          'Choose “Drop” or “Delay”, then step forward to see the effect. You can also click any other message.',
      })
    },
  }
}

function planCrash({ opened: { recording, cursor }, views }: TryItTabInputs): TryItActionOrUnavailableReason {
  const label = views.tryIt?.crashLabel
  if (label === undefined) return undefined
  const step = suggestStepToInjectFault(recording, cursor)
  const nodes = suggestNodesToCrash(recording, step)
  if (nodes.length === 0) return { obstacle: 'No node is running at this step.' }
  return {
    start() {
      closeLogicalTime()
      jumpToStep(step)
      sendRequestToOpenMenu({
        nodes,
        instruction: `Choose “${label}”, then step forward to see the effect. You can also click any other node.`,
      })
    },
  }
}

export const DROP_MESSAGE_FEATURE: TryItEntryDefinition = {
  id: 'drop',
  title: 'Drop or delay a message',
  description: 'Pick a message and see how the run changes.',
  changesRun: true,
  plan: planDrop,
}

export const TRY_IT_FEATURES: readonly TryItEntryDefinition[] = [
  DROP_MESSAGE_FEATURE,
  {
    id: 'crash',
    title: 'Crash a node',
    description: 'Stop a node and see how the others react.',
    changesRun: true,
    plan: planCrash,
  },
  ...RUN_PAGE_FEATURES.flatMap(({ tryIt = [] }) => tryIt),
  {
    id: 'compare',
    title: 'Compare two runs',
    description: 'See side by side where two runs diverge.',
    plan: ({ opened }) => ({ start: () => openComparisonPage(opened.scenario.lab) }),
  },
  {
    id: 'predict',
    title: 'Predict the next step',
    description: 'Guess each step of this run before you see it.',
    plan: ({ opened }) => (opened.frame.revealsFuture ? { start: () => setPredictMode(true) } : undefined),
  },
]
