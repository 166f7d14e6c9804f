import { CircleX, Code, Columns2, Flag, MailX, TextCursorInput } from 'lucide-react'
import { closeLogicalTime } from '../../features/logical-time/settings.ts'
import { EXERCISE_PAGES } from '../../labs/exercisePages.ts'
import { findCourseTopic, findCourseTopicOfScenario } from '../../labs/topics.ts'
import {
  searchFramesFromCursor,
  suggestMessageToDrop,
  suggestNodesToCrash,
  suggestStepToInjectFault,
} from '../../scene/startingPoints.ts'
import { openComparisonPage } from '../../store/compareSide.ts'
import { sendRequestToOpenMenu } from '../../store/menuRequest.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import type { TryItActionOrUnavailableReason, TryItEntryDefinition, TryItTabInputs } from '../../ui/tryIt.ts'
import { RUN_PAGE_FEATURES } from '../features.ts'
import { navigateToPath } from '../routing/openPath.ts'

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
  const step = suggestStepToInjectFault(recording, cursor)
  const nodes = suggestNodesToCrash(recording, step)
  if (nodes.length === 0) return { obstacle: 'No node is running at this step.' }
  return {
    start() {
      closeLogicalTime()
      jumpToStep(step)
      const label = views.tryIt?.crashLabel ?? 'Crash'
      sendRequestToOpenMenu({
        nodes,
        instruction: `Choose “${label}”, then step forward to see the effect. For another node, click that node twice.`,
      })
    },
  }
}

function planChallenge({ opened, scenarios }: TryItTabInputs): TryItActionOrUnavailableReason {
  const { lab } = opened.scenario
  const challenges = scenarios.filter(({ name }) => name.startsWith(`${lab}-challenge-`))
  const topic = findCourseTopicOfScenario(opened.scenario, builtInScenarioNameOf(opened))
  const challenge = challenges.find(({ name }) => findCourseTopic(lab, name) === topic) ?? challenges[0]
  return challenge && { start: () => navigateToPath(`/${lab}/${challenge.name}`) }
}

/** Returns a plan that opens the exercise page with one of the given ids, if the run's topic has such a page. */
const planExercise =
  (...pages: string[]) =>
  ({ opened }: TryItTabInputs): TryItActionOrUnavailableReason => {
    const topic = findCourseTopicOfScenario(opened.scenario, builtInScenarioNameOf(opened))
    const exercise = EXERCISE_PAGES.find((link) => link.topic === topic?.id && pages.includes(link.page))
    return exercise && { start: () => navigateToPath(`/${exercise.lab}/${exercise.page}`) }
  }

export const TRY_IT_FEATURES: readonly TryItEntryDefinition[] = [
  {
    id: 'drop',
    title: 'Drop or delay a message',
    description: 'Pick a message and see how the run changes.',
    Icon: MailX,
    plan: planDrop,
  },
  {
    id: 'crash',
    title: 'Crash a node',
    description: 'Stop a node and see how the others react.',
    Icon: CircleX,
    plan: planCrash,
  },
  {
    id: 'job',
    title: 'Write your own job',
    description: 'Edit map and reduce, then step through the run.',
    Icon: Code,
    plan: ({ opened, views }) => views.tryIt?.planJobEditor?.(opened),
  },
  ...RUN_PAGE_FEATURES.flatMap(({ tryIt = [] }) => tryIt),
  {
    id: 'compare',
    title: 'Compare two runs',
    description: 'See side by side where two runs diverge.',
    Icon: Columns2,
    plan: ({ opened }) => ({ start: () => openComparisonPage(opened.scenario.lab) }),
  },
  {
    id: 'challenge',
    title: 'Challenges',
    description: 'Reach a goal in as few moves as possible.',
    Icon: Flag,
    plan: planChallenge,
  },
  {
    id: 'exercise',
    title: 'Enter your own exercise',
    description: 'Type a problem and see the whole answer.',
    Icon: TextCursorInput,
    plan: planExercise('exercise', 'hdfs-exercise'),
  },
  {
    id: 'hashing-exercise',
    title: 'Enter a consistent hashing exercise',
    description: 'See which keys move, compared with mod N.',
    Icon: TextCursorInput,
    plan: planExercise('hashing-exercise'),
  },
]
